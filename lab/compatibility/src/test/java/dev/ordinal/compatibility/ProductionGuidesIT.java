package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.local.Ports;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.service.NodeProcess;
import dev.ordinal.node.service.NodeService;
import dev.ordinal.node.service.RunFiles;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows both guides to a secure cluster. Machines are loopback addresses, and tasks are
 * processes.
 */
@Tag("manual")
@Tag("heavy")
@Tag("long")
class ProductionGuidesIT {
  private static final Pattern MACHINE = Pattern.compile("--address 127\\S+ --name (\\w+)");
  private static final Pattern PORT = Pattern.compile("(?<=\\d:)(7001|7101|7500|7553)\\b");
  private static final List<String> NODES = List.of("four", "three", "two", "one");

  private final TutorialPorts ports = TutorialPorts.reserve();

  @TempDir private Path folder;

  @BeforeEach
  void requirePrograms() {
    assumeTrue(
        "required".equals(System.getenv("ORDINAL_AWS"))
            || TutorialsIT.isInstalled("aws", "openssl", "setsid"),
        "skipped: needs the programs aws, openssl and setsid");
  }

  @AfterEach
  void stopNodes() throws Exception {
    for (String name : NODES) {
      new NodeService(folder.resolve(name)).stop();
    }
  }

  /** No machine is 127.0.0.1, where {@link Ports} holds the UDP port that DNS needs. */
  private static Page page(String name) {
    Page page = Page.read(Page.PROJECT.resolve("docs").resolve(name));
    return new Page(
        page.path(),
        page.text()
            .replace("10.0.0.", "127.0.1.")
            .replace(" --docker", " --processes")
            .replaceAll("(?m)^(\\$ )?ordinal ", "$1./ordinal "));
  }

  private static String typed(String command, String output) {
    return "```console\n$ %s\n%s\n```\n".formatted(command, output);
  }

  @Test
  void oneCommandForEachMachineRunsAServiceAndTheReplicasOutliveThePrograms() throws Exception {
    try (Reader reader = new Reader(folder, ports)) {
      reader.follow(withNodes());
      List<RunFiles> servers =
          NODES.stream().skip(1).map(name -> new RunFiles(folder.resolve(name))).toList();
      List<ProcessHandle> before = replicas(servers);
      for (RunFiles server : servers) {
        ProcessHandle programs = server.process(NodeProcess.PROGRAMS).orElseThrow();
        programs.destroyForcibly();
        programs.onExit().join();
      }
      for (String name : NODES) {
        reader.follow(
            typed("./ordinal node start --dir " + name, "The node runs already.\n…\nready"));
      }

      assertThat(replicas(servers)).isEqualTo(before);
      reader.follow(typed("./ordinal node status >/dev/null; echo $?", "0"));
      reader.follow(
          typed(
              "aws ecs update-service --endpoint-url $AWS_ENDPOINT_URL --service hello"
                  + " --desired-count 3",
              "…"));
      reader.follow(typed("./ordinal cluster services", "…\nhello ok 3 0 3 hello:1 9 s ago"));
    }
  }

  private static List<ProcessHandle> replicas(List<RunFiles> servers) {
    return servers.stream()
        .map(server -> server.process(NodeProcess.REPLICA).orElseThrow())
        .toList();
  }

  /** The guide with a folder for each machine, and free ports. */
  private String withNodes() {
    List<Integer> free = Ports.free(Port.values().length);
    Map<Port, Integer> chosen = new EnumMap<>(Port.class);
    Stream.of(Port.values()).forEach(port -> chosen.put(port, free.get(chosen.size())));
    String options =
        " --replica memory=512m --port "
            + chosen.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    return MACHINE
        .matcher(page("containers/production.md").text())
        .replaceAll("$0 --dir $1")
        .replace("--dir one", "--dir one" + options)
        .replace("--server", "--server" + options)
        .replace("join 127.0.1.1", "join 127.0.1.1:" + chosen.get(Port.JOIN))
        .replace("ordinal node token create", "./ordinal node token create --dir one")
        .replaceAll("\\w+_TOKEN=", "export $0")
        .replace("/var/lib/ordinal-node", "one");
  }

  @Test
  void theSetupByHandRunsAService() throws Exception {
    String guide = page("containers/production.md").text();
    try (Reader reader = new Reader(folder, ports)) {
      for (String command : commands(page("operate/start-a-store.md"))) {
        for (int node = 1; node <= (command.contains("--node 1") ? 3 : 1); node++) {
          run(
              reader,
              command
                  .replace("--node 1", "--node " + node)
                  .replace("/var/lib/ordinal", "replica-" + node)
                  .replace("1.pem", node + ".pem --memory 512m"));
        }
      }
      for (String command : commands(page("containers/production.md"))) {
        run(
            reader,
            command
                .replaceAll("/etc/ordinal/(\\S+\\.pem)", "certs/$1")
                .replaceAll("/etc/ordinal/|/var/lib/", ""));
      }
      run(reader, "export AWS_ENDPOINT_URL=https://127.0.1.1:7500");
      reader.follow(
          "```console\n"
              + guide
                  .substring(guide.indexOf("$ aws"))
                  .replaceAll("create-service|cluster services", "$0 --cluster shop"));
    }
  }

  private static List<String> commands(Page page) {
    return page.blocks().stream()
        .filter(block -> block.language().isEmpty())
        .flatMap(block -> block.text().replace("\\\n", "").lines())
        .toList();
  }

  /** Runs a command on free ports, until it has succeeded or says that it serves. */
  private void run(Reader reader, String shown) throws Exception {
    Map<String, Integer> offsets = Map.of("7001", 0, "7101", 100, "7500", 1, "7553", 2);
    String command =
        PORT.matcher(shown)
            .replaceAll(port ->
                Integer.toString(
                    ports.first() + Objects.requireNonNull(offsets.get(port.group()))));
    reader.follow(
        switch (command.split(" ", -1)[1]) {
          case "server" -> typed(command, "…");
          case "manager" -> typed(command, "ready at https://127.0.1.1:" + (ports.first() + 1));
          case "scheduler" -> typed(command, "…\nkeeps services running");
          case "agent" ->
              typed(
                  command + " --cpu 1024 --memory 512",
                  "serves the cluster shop: 1024 CPU units, 512 MiB");
          default -> typed(command + " && echo && echo succeeded", "…\nsucceeded");
        });
  }
}
