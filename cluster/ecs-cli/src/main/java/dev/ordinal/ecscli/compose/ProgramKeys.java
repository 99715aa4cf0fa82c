package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.ContainerDefinition.LogConfiguration;
import dev.ordinal.manager.model.ContainerDefinition.RepositoryCredentials;
import dev.ordinal.manager.model.ContainerDefinition.RestartPolicy;
import dev.ordinal.manager.model.ContainerDefinition.Secret;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Reads what a container runs, with which variables, and where its output goes.
 *
 * @param parameters the service's section of the ECS parameters
 */
record ProgramKeys(Section service, Section parameters, Fields container) {
  /** The least that ECS allows: a container that ends sooner is not restarted. */
  static final int RESTART_PERIOD_SECONDS = 60;

  /** The name of a service's container. ECS allows no dots there. */
  static String containerName(String service) {
    return service.replace('.', '-');
  }

  void read(String project, String name) {
    container.put("name", containerName(name));
    container.put("image", image(project + "-" + name));
    container.set("command", words("command"));
    container.set("entryPoint", words("entrypoint"));
    container.set("user", service.text("user"));
    container.set("workingDirectory", service.text("working_dir"));
    container.set("interactive", service.get("stdin_open", Forms::flag));
    container.set("pseudoTerminal", service.get("tty", Forms::flag));
    container.set("stopTimeout", service.get("stop_grace_period", Amounts::seconds));
    container.set("restartPolicy", restartPolicy());
    List<Secret> secrets = secrets(parameters, "secrets");
    container.set("environment", service.get("environment", all -> variables(all, secrets)));
    container.set("secrets", secrets);
    container.set("logConfiguration", logging());
    container.set(
        "repositoryCredentials",
        parameters
            .section("repository_credentials")
            .text("credentials_parameter")
            .map(RepositoryCredentials::new));
  }

  /**
   * @param built the name that Docker Compose gives an image that it builds
   */
  private String image(String built) {
    Optional<String> image = service.text("image").filter(name -> !name.isEmpty());
    if (image.isPresent()) {
      return image.get();
    } else if (Forms.isAbsent(service.peek("build"))) {
      throw service.wrong("image", "it is missing");
    }
    service.note(
        "build",
        "building is not supported; the instance needs the image %s, as 'docker compose build'"
                .formatted(built)
            + " makes it");
    service.accept("build");
    return built;
  }

  private Optional<List<String>> words(String key) {
    Optional<List<String>> words = service.get(key, Forms::words);
    if (words.filter(List::isEmpty).isPresent()) {
      service.note(key, "an empty value does not remove the image's value");
    }
    return words;
  }

  /** A secret overrides the variable of its name. */
  private static List<KeyValuePair> variables(JsonNode environment, List<Secret> secrets) {
    return environment
        .propertyStream()
        .filter(each -> secrets.stream().noneMatch(secret -> secret.name().equals(each.getKey())))
        .map(each -> new KeyValuePair(each.getKey(), each.getValue().asString()))
        .toList();
  }

  private static List<Secret> secrets(Section of, String key) {
    return of.sections(key).stream()
        .map(each -> new Secret(each.required("name"), each.required("value_from")))
        .toList();
  }

  private Optional<RestartPolicy> restartPolicy() {
    String policy = service.text("restart").orElse("no");
    if (policy.matches("on-failure:\\d+")) {
      service.note("restart", "the number of restarts is not limited");
    }
    return switch (policy.replaceFirst(":\\d+$", "")) {
      case "no", "false", "" -> Optional.empty();
      case "always", "unless-stopped" ->
          Optional.of(new RestartPolicy(true, null, RESTART_PERIOD_SECONDS));
      case "on-failure" -> Optional.of(new RestartPolicy(true, List.of(0), RESTART_PERIOD_SECONDS));
      default ->
          throw service.wrong(
              "restart",
              "expected no, always, unless-stopped or on-failure, not " + Forms.brief(policy));
    };
  }

  private Optional<LogConfiguration> logging() {
    Section logging = service.section("logging");
    if (logging.keys().isEmpty()) {
      return Optional.empty();
    }
    List<Secret> secrets = secrets(parameters.section("logging"), "secret_options");
    return Optional.of(
        new LogConfiguration(
            logging.text("driver").orElse("json-file"),
            logging.get("options", Forms::texts).orElseGet(TreeMap::new),
            secrets.isEmpty() ? null : secrets));
  }
}
