package dev.ordinal.ecscli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.ecscli.compose.ComposeOptions;
import dev.ordinal.ecscli.compose.ComposeProject;
import dev.ordinal.ecscli.compose.Definition;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.Dependency;
import dev.ordinal.manager.model.ContainerDefinition.MountPoint;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.model.DockerLabels;
import dev.ordinal.manager.model.TaskDefinition.Volume;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Projects have the same services, images, commands, variables, ports and volumes as in {@code
 * docker-compose config}. With {@code -Dordinal.projects=DIR}, each folder in DIR is compared.
 */
@EnabledIf(
    value = "isHere",
    disabledReason = "skipped: no docker-compose here; install it from conda-forge")
class DockerComposeIT {
  private static final Map<String, String> VARIABLES =
      Map.of("HOME", "/nonexistent", "FROM_SHELL", "shell", "BOTH", "shell", "EMPTY", "");

  /** Whether there is one; with ORDINAL_COMPOSE=required there has to be. */
  static boolean isHere() {
    if (program().isEmpty() && "required".equals(System.getenv("ORDINAL_COMPOSE"))) {
      throw new IllegalStateException(
          "ORDINAL_COMPOSE=required, but no program docker-compose is on the path");
    }
    return program().isPresent();
  }

  private static Optional<Path> program() {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":"))
        .map(folder -> Path.of(folder).resolve("docker-compose"))
        .filter(Files::isExecutable)
        .findFirst();
  }

  static List<Path> projects() throws IOException, URISyntaxException {
    String other = System.getProperty("ordinal.projects");
    Path all =
        other == null
            ? Path.of(DockerComposeIT.class.getResource("/projects").toURI())
            : Path.of(other);
    try (Stream<Path> folders = Files.list(all)) {
      return folders.filter(Files::isDirectory).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("projects")
  void aProjectIsReadAsDockerComposeReadsIt(Path folder) throws Exception {
    var usual =
        new ComposeOptions(
            List.of(), List.of(), List.of(), Optional.empty(), Optional.empty(), Optional.empty());
    Definition ours =
        new ComposeProject(usual, ProjectFiles.context(folder, VARIABLES)).read().definition();
    List<String> found = facts(ours);
    List<String> expected = facts(config(folder));
    assertThat(found.stream().filter(fact -> !expected.contains(fact)))
        .as("only here, in %s", folder)
        .containsExactlyElementsOf(
            expected.stream().filter(fact -> !found.contains(fact)).toList());
    assertThat(found).hasSameSizeAs(expected);
  }

  private static JsonNode config(Path folder) throws IOException, InterruptedException {
    ProcessBuilder command =
        new ProcessBuilder(program().orElseThrow().toString(), "config", "--format", "json")
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    command.environment().clear();
    command.environment().putAll(VARIABLES);
    Process process = command.start();
    String json = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("docker-compose config in %s", folder).isZero();
    // It prints a Compose file, in which a dollar sign is doubled.
    return JsonMapper.shared().readTree(json.replace("$$", "$"));
  }

  private static List<String> facts(JsonNode config) {
    String project = config.path("name").asString();
    List<String> facts = new ArrayList<>(List.of("project " + project));
    config
        .path("services")
        .forEachEntry((name, service) -> {
          Consumer<String> fact = text -> facts.add(name.replace('.', '-') + " " + text);
          fact.accept("image " + service.path("image").asString(project + "-" + name));
          fact.accept(
              "command " + service.path("command").valueStream().map(JsonNode::asString).toList());
          service
              .path("environment")
              .forEachEntry((key, value) -> {
                if (!value.isNull()) {
                  fact.accept("variable %s=%s".formatted(key, value.asString()));
                }
              });
          service.path("ports").forEach(port -> fact.accept(port(port)));
          service.path("volumes").forEach(mount -> fact.accept(mount(mount, config)));
          for (JsonNode secret : service.path("secrets")) {
            String file =
                config
                    .path("secrets")
                    .path(secret.path("source").asString())
                    .path("file")
                    .asString();
            fact.accept("mount %s %s true".formatted(file, secret.path("target").asString()));
          }
          service
              .path("depends_on")
              .propertyNames()
              .forEach(other -> fact.accept("after " + other.replace('.', '-')));
        });
    return facts;
  }

  private static String port(JsonNode port) {
    return "port %s %s %d/%s"
        .formatted(
            port.path("host_ip").asString("0.0.0.0"),
            port.path("published").asString("0"),
            port.path("target").asInt(),
            port.path("protocol").asString());
  }

  private static String mount(JsonNode mount, JsonNode config) {
    String source = mount.path("source").asString("anonymous");
    return "mount %s %s %s"
        .formatted(
            config.path("volumes").path(source).path("name").asString(source),
            mount.path("target").asString(),
            mount.path("read_only").asBoolean(false));
  }

  private static List<String> facts(Definition definition) {
    List<String> facts = new ArrayList<>(List.of("project " + definition.family()));
    for (ContainerDefinition container : definition.containerDefinitions()) {
      Consumer<String> fact = text -> facts.add(container.name() + " " + text);
      fact.accept("image " + container.image());
      fact.accept("command " + Objects.requireNonNullElse(container.command(), List.of()));
      container
          .environment()
          .forEach(each -> fact.accept("variable %s=%s".formatted(each.name(), each.value())));
      container.portMappings().forEach(port -> fact.accept(port(port, container)));
      container.mountPoints().forEach(mount -> fact.accept(mount(mount, definition)));
      Objects.requireNonNullElse(container.dependsOn(), List.<Dependency>of())
          .forEach(other -> fact.accept("after " + other.containerName()));
    }
    return facts;
  }

  private static String port(PortMapping port, ContainerDefinition container) {
    String key = port.containerPort() + "/" + port.protocol();
    String address = DockerLabels.of(container).hostAddresses().getOrDefault(key, "0.0.0.0");
    return "port %s %d %s".formatted(address, port.hostPort(), key);
  }

  private static String mount(MountPoint mount, Definition definition) {
    Volume volume =
        definition.volumes().stream()
            .filter(each -> each.name().equals(mount.sourceVolume()))
            .findFirst()
            .orElseThrow();
    String other = volume.dockerVolumeConfiguration() == null ? "anonymous" : volume.name();
    String source = volume.host() == null ? other : volume.host().sourcePath();
    return "mount %s %s %s".formatted(source, mount.containerPath(), mount.readOnly());
  }
}
