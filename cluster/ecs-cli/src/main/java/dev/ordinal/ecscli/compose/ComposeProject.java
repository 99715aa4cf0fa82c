package dev.ordinal.ecscli.compose;

import com.google.common.base.Splitter;
import dev.ordinal.ecscli.compose.Interpolation.Lookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Finds the files, the variables and the name of a Compose project, and reads it as a task. All
 * methods throw {@link IllegalArgumentException} with the place and the reason of a mistake.
 */
public final class ComposeProject {
  /** Docker Compose prefers compose.yaml. Earlier releases read only the first of these. */
  private static final List<String> USUAL =
      List.of("docker-compose.yml", "compose.yaml", "compose.yml", "docker-compose.yaml");

  private static final List<String> OVERRIDES =
      List.of(
          "compose.override.yml",
          "compose.override.yaml",
          "docker-compose.override.yml",
          "docker-compose.override.yaml");

  private static final String NAME = "COMPOSE_PROJECT_NAME";

  private final ComposeOptions options;
  private final Optional<String> givenName;
  private final SourceFiles files;
  private final Interpolation interpolation = new Interpolation();
  private final Map<String, String> variables;
  private final List<String> notes = new ArrayList<>();
  private final Folder current;
  private final List<String> paths;

  /** The folder of the first file. */
  private final Folder folder;

  /** Reads the variables, and finds the Compose files. They need not exist yet. */
  public ComposeProject(ComposeOptions options, ComposeContext context) {
    this.options = options;
    givenName = givenName(options, context);
    files = new SourceFiles(context.files());
    variables = new TreeMap<>(context.variables());
    current = new Folder(context.folder(), variables.getOrDefault("HOME", "~"));
    addVariables(options.envFiles().stream().map(current::resolve).toList());
    if (options.files().isEmpty()) {
      addDotEnv(current); // It may name the files.
    }
    paths = composeFiles().stream().map(current::resolve).toList();
    folder = paths.isEmpty() ? current : current.of(paths.getFirst());
    if (!options.files().isEmpty() || !folder.equals(current)) {
      addDotEnv(folder);
    }
  }

  private void addDotEnv(Folder of) {
    if (options.envFiles().isEmpty() && files.has(of.resolve(".env"))) {
      addVariables(List.of(of.resolve(".env")));
    }
  }

  /** Variables that are set already stay. Among {@code envFiles}, later ones override. */
  private void addVariables(List<String> envFiles) {
    EnvFile.readAll(envFiles, files, interpolation, Lookup.of(variables))
        .forEach(variables::putIfAbsent);
  }

  private List<String> composeFiles() {
    List<String> named = orVariable(options.files(), "COMPOSE_FILE", ':');
    if (!named.isEmpty()) {
      return named;
    }
    List<String> base = firstOf(USUAL);
    return base.isEmpty()
        ? base
        : Stream.concat(base.stream(), firstOf(OVERRIDES).stream()).toList();
  }

  private List<String> orVariable(List<String> given, String variable, char separator) {
    Splitter splitter = Splitter.on(separator).trimResults().omitEmptyStrings();
    return given.isEmpty() ? splitter.splitToList(variables.getOrDefault(variable, "")) : given;
  }

  private List<String> firstOf(List<String> names) {
    List<String> found = names.stream().filter(name -> files.has(current.resolve(name))).toList();
    if (found.size() > 1) {
      notes.add(
          "found %s; using %s, unless --file names another"
              .formatted(String.join(" and ", found), found.getFirst()));
    }
    return found.stream().limit(1).toList();
  }

  /** The name from the command line or the shell. No file is read for it. */
  public static Optional<String> givenName(ComposeOptions options, ComposeContext context) {
    return options
        .projectName()
        .filter(name -> !name.isEmpty())
        .or(() ->
            Optional.ofNullable(context.variables().get(NAME)).filter(name -> !name.isEmpty()));
  }

  /** The given name, or that of {@code .env}, the Compose files or the folder, in this order. */
  public String name() {
    return givenName
        .or(() -> Optional.ofNullable(variables.get(NAME)).filter(name -> !name.isEmpty()))
        .or(this::declaredName)
        .orElseGet(this::folderName);
  }

  /** The name of the folder, if the files give the project another one. */
  public Optional<String> replacedName() {
    return Optional.of(folderName())
        .filter(name -> givenName.isEmpty() && !name.isEmpty() && !name.equals(name()));
  }

  private String folderName() {
    return normalized(folder.name());
  }

  private static String normalized(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "");
  }

  private Optional<String> declaredName() {
    return paths.stream()
        .filter(files::has)
        .flatMap(path -> files.yaml(path).stream())
        .map(document -> document.tree().path("name"))
        .filter(name -> !Forms.isAbsent(name))
        .reduce((_, later) -> later)
        .map(name ->
            Place.at("name", () -> interpolation.in(Forms.text(name), Lookup.of(variables))))
        .map(ComposeProject::normalized)
        .filter(name -> !name.isEmpty());
  }

  /** Reads pairs of a service and a command line as the commands of containers, by name. */
  public static SortedMap<String, List<String>> commands(List<String> pairs) {
    if (pairs.size() % 2 != 0) {
      throw Forms.expected("pairs of a container and a command, as in web 'echo hello'", pairs);
    }
    SortedMap<String, List<String>> commands = new TreeMap<>();
    for (int i = 0; i < pairs.size(); i += 2) {
      commands.put(
          ProgramKeys.containerName(pairs.get(i)),
          Forms.words(StringNode.valueOf(pairs.get(i + 1))));
    }
    return commands;
  }

  /** Reads all files of the project. */
  public ComposeTask read() {
    if (paths.isEmpty()) {
      throw new IllegalArgumentException(
          "%s has none of %s; name a Compose file with --file"
              .formatted(current.path(), String.join(", ", USUAL)));
    }
    String name = name();
    variables.put(NAME, name);
    Lookup known = Lookup.of(variables);
    List<String> profiles = orVariable(options.profiles(), "COMPOSE_PROFILES", ',');
    ObjectNode model = new ModelLoader(files, interpolation, known).load(paths, folder, profiles);
    ObjectNode parameters = ecsParams(known);
    notes.addAll(interpolation.notes());
    return new TaskReader(name, model, parameters, notes).read(options.taskRoleArn());
  }

  private ObjectNode ecsParams(Lookup known) {
    Optional<String> path =
        options
            .ecsParams()
            .map(current::resolve)
            .or(() ->
                Stream.of(current, folder)
                    .map(each -> each.resolve("ecs-params.yml"))
                    .filter(files::has)
                    .findFirst());
    ObjectNode merged = JsonNodeFactory.instance.objectNode();
    for (YamlTree.Document document : path.map(files::yaml).orElse(List.of())) {
      JsonNode tree = Place.at(path.orElseThrow(), () -> interpolation.in(document.tree(), known));
      merged.setAll(Forms.map(tree));
    }
    return merged;
  }
}
