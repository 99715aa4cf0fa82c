package dev.ordinal.ecscli.compose;

import dev.ordinal.ecscli.compose.Interpolation.Lookup;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Computes the variables of a container from {@code env_file} and {@code environment}.
 *
 * @param variables those of the project: the shell's, and those of {@code .env}
 */
record ServiceEnvironment(SourceFiles files, Interpolation interpolation, Lookup variables) {
  /** Gives each name under {@code environment} that has no value the one of {@code variables}. */
  static void inherit(ObjectNode service, Lookup variables) {
    ObjectNode environment = Forms.map(service.path("environment"));
    Forms.pairs(environment)
        .forEach((name, value) ->
            value.or(() -> variables.get(name)).ifPresent(set -> environment.put(name, set)));
  }

  /**
   * A copy of {@code service} with all its variables under {@code environment}. Its own override
   * those of its files; later files override earlier ones.
   */
  ObjectNode resolve(JsonNode service) {
    Map<String, Optional<String>> own = Forms.pairs(service.path("environment"));
    Map<String, String> values = new LinkedHashMap<>();
    Lookup known =
        variables.or(Lookup.of(values)).or(name -> own.getOrDefault(name, Optional.empty()));
    for (JsonNode file : service.path("env_file")) {
      values.putAll(read(file, known));
    }
    own.forEach((name, value) ->
        value.ifPresentOrElse(set -> values.put(name, set), () -> values.remove(name)));
    ObjectNode result = JsonNodeFactory.instance.objectNode().setAll(Forms.map(service));
    values.forEach(result.putObject("environment")::put);
    return result.remove(List.of("env_file"));
  }

  private Map<String, String> read(JsonNode file, Lookup known) {
    String path = Forms.text(file.path("path"));
    boolean isRequired = file.optional("required").map(Forms::flag).orElse(true);
    String text = isRequired ? files.text(path) : files.find(path).orElse("");
    return switch (file.optional("format").map(Forms::text).orElse("")) {
      case "" -> EnvFile.read(path, text, interpolation, known);
      case "raw" -> EnvFile.readRaw(text, known);
      default -> throw Forms.expected("the format raw", file.path("format"));
    };
  }
}
