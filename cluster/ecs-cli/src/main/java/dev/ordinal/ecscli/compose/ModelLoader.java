package dev.ordinal.ecscli.compose;

import dev.ordinal.ecscli.compose.Interpolation.Lookup;
import dev.ordinal.ecscli.compose.YamlTree.Document;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Combines Compose files into one tree, as {@code docker compose config} does: it replaces
 * variables, resolves {@code include} and {@code extends}, merges the files, selects profiles and
 * reads {@code env_file}.
 */
final class ModelLoader {
  private static final int SERVICES_MAX = 100;
  private static final int CHAIN_MAX = 32;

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
    ObjectNode model = merged(paths, folder, List.of());
    if (model.path("services").isEmpty()) {
      throw new IllegalArgumentException(
          "a Compose file has its containers under 'services', %s has none"
              .formatted(String.join(" with ", paths)));
    }
    ObjectNode active = model.objectNode();
    var environment = new ServiceEnvironment(files, interpolation, variables);
    for (String name : model.path("services").propertyNames()) {
      JsonNode service = model.path("services").path(name);
      if (Place.at("profiles of service " + name, () -> isActive(service, profiles))) {
        ObjectNode resolved =
            Place.at("env_file of service " + name, () -> environment.resolve(service));
        active.set(name, resolved.remove(List.of("profiles")));
      }
    }
    if (active.isEmpty()) {
      throw new IllegalArgumentException("every service has profiles; choose one with --profile");
    }
    return model.set("services", active);
  }

  /**
   * @param including the files whose {@code include} led here
   */
  private ObjectNode merged(List<String> paths, Folder folder, List<String> including) {
    ObjectNode model = JsonNodeFactory.instance.objectNode();
    for (String path : paths) {
      if (including.contains(path) || including.size() > CHAIN_MAX) {
        throw new IllegalArgumentException(
            "files include each other in a cycle, or more than %d deep".formatted(CHAIN_MAX));
      }
      List<String> longer = Stream.concat(including.stream(), Stream.of(path)).toList();
      for (Document document : files.yaml(path)) {
        Source source = Place.at(path, () -> source(path, folder, document));
        ObjectNode base = Place.at("include in " + path, () -> included(source, longer));
        ObjectNode earlier = Merge.files(model, base);
        model = Place.at(path, () -> override(earlier, source));
      }
    }
    return model;
  }

  private ObjectNode included(Source source, List<String> including) {
    ObjectNode all = JsonNodeFactory.instance.objectNode();
    for (JsonNode entry : Forms.items(source.tree().path("include"))) {
      all = Merge.files(all, included(entry, source.folder(), including));
    }
    return all;
  }

  /** An included project has a folder and a {@code .env} of its own. */
  private ObjectNode included(JsonNode entry, Folder from, List<String> including) {
    List<String> paths =
        Forms.list(entry.isObject() ? entry.path("path") : entry).stream()
            .map(from::resolve)
            .toList();
    if (paths.isEmpty() || !files.has(paths.getFirst())) {
      throw Forms.expected("the path of an existing file", entry);
    }
    Folder folder =
        entry
            .optional("project_directory")
            .map(given -> new Folder(from.resolve(Forms.text(given)), from.home()))
            .orElseGet(() -> from.of(paths.getFirst()));
    List<String> envFiles =
        entry.has("env_file")
            ? Forms.list(entry.path("env_file")).stream().map(from::resolve).toList()
            : Stream.of(folder.resolve(".env")).filter(files::has).toList();
    Lookup own =
        variables.or(Lookup.of(EnvFile.readAll(envFiles, files, interpolation, variables)));
    return new ModelLoader(files, interpolation, own).merged(paths, folder, including);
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
    ObjectNode own = base.objectNode().setAll(source.tree());
    for (String kind : List.of("secrets", "configs")) {
      own.optional(kind)
          .map(all -> Place.at(kind, () -> new LongSyntax(source.folder()).files(all)))
          .ifPresent(all -> own.set(kind, all));
    }
    return Merge.files(kept, own.remove(List.of("include")).set("services", services));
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
    } else if (chain.contains(link) || chain.size() > CHAIN_MAX) {
      throw new IllegalArgumentException(
          "services extend each other in a cycle, or more than %d deep".formatted(CHAIN_MAX));
    }
    ObjectNode own = new LongSyntax(source.folder()).of(name, bounded(name, given));
    ServiceEnvironment.inherit(own, variables);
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
}
