package dev.ordinal.ecscli.compose;

import dev.ordinal.ecscli.compose.Interpolation.Lookup;
import dev.ordinal.ecscli.compose.YamlTree.Document;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Combines Compose files into one tree, as {@code docker compose config} does: it replaces
 * variables, resolves {@code extends}, merges the files, selects profiles and reads {@code
 * env_file}.
 */
final class ModelLoader {
  private static final int SERVICES_MAX = 100;
  private static final int EXTENDS_MAX = 32;

  /** More do not fit into a task definition. The limit bounds the work of merging. */
  private static final int SERVICE_VALUES_MAX = 10_000;

  private static final int TAGS_MAX = 1_000;

  /** A document with its variables replaced, and the folder to which its paths are relative. */
  private record Source(String file, Folder folder, ObjectNode tree, List<List<String>> replaced) {}

  private final SourceFiles files;
  private final Interpolation interpolation;
  private final Lookup variables;

  /** The files that {@code extends} names, by path. */
  private final Map<String, Source> extended = new TreeMap<>();

  ModelLoader(SourceFiles files, Interpolation interpolation, Lookup variables) {
    this.files = files;
    this.interpolation = interpolation;
    this.variables = variables;
  }

  /**
   * @param folder the project's folder; the paths in all of {@code paths} are relative to it
   */
  ObjectNode load(List<String> paths, Folder folder, List<String> profiles) {
    ObjectNode model = JsonNodeFactory.instance.objectNode();
    for (String path : paths) {
      for (Document document : files.yaml(path)) {
        ObjectNode base = model;
        model = Place.at(path, () -> override(base, source(path, folder, document)));
      }
    }
    if (model.path("services").isEmpty()) {
      throw new IllegalArgumentException(
          "a Compose file has its containers under 'services', %s has none"
              .formatted(String.join(" with ", paths)));
    }
    ObjectNode active = model.objectNode();
    model
        .path("services")
        .forEachEntry((name, service) -> {
          if (Place.at("profiles of service " + name, () -> isActive(service, profiles))) {
            active.set(
                name, Place.at("env_file of service " + name, () -> withEnvironment(service)));
          }
        });
    if (active.isEmpty()) {
      throw new IllegalArgumentException("every service has profiles; choose one with --profile");
    }
    return model.set("services", active);
  }

  private Source source(String path, Folder folder, Document document) {
    if (document.replaced().size() > TAGS_MAX) {
      throw new IllegalArgumentException(
          "a file has at most %d tags !reset and !override".formatted(TAGS_MAX));
    }
    ObjectNode tree = Forms.map(interpolation.in(document.tree(), variables));
    return new Source(path, folder, tree, document.replaced());
  }

  private ObjectNode override(ObjectNode base, Source source) {
    ObjectNode services = base.objectNode();
    SortedSet<String> names = new TreeSet<>(base.path("services").propertyNames());
    JsonNode given = Place.at("services", () -> Forms.map(source.tree().path("services")));
    names.addAll(given.propertyNames());
    if (names.size() > SERVICES_MAX) {
      throw new IllegalArgumentException(
          "a project has at most %d services, this one %d".formatted(SERVICES_MAX, names.size()));
    }
    given.propertyNames().forEach(name -> services.set(name, service(source, name, List.of())));
    ObjectNode kept = base;
    for (List<String> path : source.replaced()) {
      kept = Merge.without(kept, path);
    }
    return Merge.files(kept, base.objectNode().setAll(source.tree()).set("services", services));
  }

  /**
   * A service in the long syntax, merged with the one that it extends.
   *
   * @param chain the services that extend it
   */
  private ObjectNode service(Source source, String name, List<String> chain) {
    JsonNode given = source.tree().path("services").path(name);
    String link = "%s in %s".formatted(name, source.file());
    if (given.isMissingNode()) {
      throw new IllegalArgumentException("there is no service " + link);
    } else if (chain.contains(link) || chain.size() > EXTENDS_MAX) {
      throw new IllegalArgumentException(
          "services extend each other in a cycle, or more than %d deep".formatted(EXTENDS_MAX));
    }
    ObjectNode own = new LongSyntax(source.folder()).of(name, bounded(name, given));
    JsonNode parent = own.remove("extends");
    if (parent == null) {
      return own;
    }
    List<String> longer = Stream.concat(chain.stream(), Stream.of(link)).toList();
    ObjectNode base = Place.at("extends of service " + name, () -> parent(source, parent, longer));
    for (List<String> path : source.replaced()) {
      if (path.size() > 2 && path.subList(0, 2).equals(List.of("services", name))) {
        base = Merge.without(base, path.subList(2, path.size()));
      }
    }
    return bounded(name, Merge.services(base, own));
  }

  private ObjectNode parent(Source source, JsonNode reference, List<String> chain) {
    String name = Forms.text(reference.isObject() ? reference.path("service") : reference);
    if (!reference.has("file")) {
      return service(source, name, chain);
    }
    String path = source.folder().resolve(Forms.text(reference.path("file")));
    Source other = extended.computeIfAbsent(path, _ -> firstDocument(path, source.folder()));
    return service(other, name, chain);
  }

  private Source firstDocument(String path, Folder any) {
    Document first =
        files.yaml(path).stream()
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException(path + " is empty"));
    return Place.at(path, () -> source(path, any.of(path), first));
  }

  private static <T extends JsonNode> T bounded(String name, T service) {
    if (size(service) > SERVICE_VALUES_MAX) {
      throw new IllegalArgumentException(
          "a service has at most %d values, %s has more".formatted(SERVICE_VALUES_MAX, name));
    }
    return service;
  }

  private static int size(JsonNode node) {
    return 1 + node.valueStream().mapToInt(ModelLoader::size).sum();
  }

  private static boolean isActive(JsonNode service, List<String> profiles) {
    List<String> own = Forms.list(service.path("profiles"));
    return own.isEmpty()
        || own.contains("")
        || profiles.contains("*")
        || own.stream().anyMatch(profiles::contains);
  }

  /** The service's own variables override those of its files; later files override earlier ones. */
  private ObjectNode withEnvironment(JsonNode service) {
    Map<String, Optional<String>> own = Forms.pairs(service.path("environment"));
    Map<String, String> values = new LinkedHashMap<>();
    Lookup known =
        variables.or(Lookup.of(values)).or(name -> own.getOrDefault(name, Optional.empty()));
    for (JsonNode file : service.path("env_file")) {
      values.putAll(envFile(file, known));
    }
    own.forEach((name, value) ->
        value
            .or(() -> variables.get(name))
            .ifPresentOrElse(set -> values.put(name, set), () -> values.remove(name)));
    ObjectNode result = JsonNodeFactory.instance.objectNode().setAll(Forms.map(service));
    values.forEach(result.putObject("environment")::put);
    return result.remove(List.of("env_file", "profiles"));
  }

  private Map<String, String> envFile(JsonNode file, Lookup known) {
    String path = Forms.text(file.path("path"));
    boolean isRequired = file.optional("required").map(Forms::flag).orElse(true);
    String text = isRequired ? files.text(path) : files.find(path).orElse("");
    return switch (file.optional("format").map(Forms::text).orElse("")) {
      case "" -> Place.at(path, () -> EnvFile.read(text, interpolation, known));
      case "raw" -> EnvFile.readRaw(text, known);
      default -> throw Forms.expected("the format raw", file.path("format"));
    };
  }
}
