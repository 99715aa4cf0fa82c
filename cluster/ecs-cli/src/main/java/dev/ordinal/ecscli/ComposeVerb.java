package dev.ordinal.ecscli;

import dev.ordinal.ecscli.compose.ComposeContext;
import dev.ordinal.ecscli.compose.ComposeFile;
import dev.ordinal.terminal.TextFile;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code compose}: runs a Compose file as tasks or as a service. */
@Command(
    name = "compose",
    synopsisSubcommandLabel = "COMMAND",
    description = "Runs the containers of a Compose file as tasks.",
    subcommands = ServiceVerb.class)
final class ComposeVerb {
  @Option(
      names = {"-f", "--file"},
      defaultValue = "${env:COMPOSE_FILE:-docker-compose.yml}",
      paramLabel = "FILE",
      description = "Version 2 or 3 (default: COMPOSE_FILE, or docker-compose.yml).")
  private Path file = Path.of("");

  @Option(
      names = {"-p", "--project-name"},
      paramLabel = "NAME",
      description =
          "Name of task definition and service (default: COMPOSE_PROJECT_NAME, or the folder's).")
  private @Nullable String name;

  /** The work of a command. */
  interface Work<T> {
    void on(T subject) throws IOException, InterruptedException;
  }

  int run(Target target, Work<Project> work) throws IOException, InterruptedException {
    try (ClusterApi api = target.connect()) {
      work.on(new Project(projectName(), this::read, api, target.out(), target.err()));
    }
    return 0;
  }

  private String projectName() {
    String given = name == null ? System.getenv("COMPOSE_PROJECT_NAME") : name;
    if (given != null && !given.isEmpty()) {
      return given;
    }
    return String.valueOf(folder().getFileName())
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9_-]", "");
  }

  private Path folder() {
    Path parent = file.toAbsolutePath().normalize().getParent();
    return parent == null ? Path.of("/") : parent;
  }

  private ComposeFile read(String family) throws IOException {
    if (!Files.isReadable(file)) {
      throw new IllegalArgumentException("--file must name a file that can be read, was " + file);
    }
    return ComposeFile.read(
        family,
        TextFile.read(file),
        new ComposeContext(
            folder().toString(), new TreeMap<>(System.getenv()), ComposeVerb::lines));
  }

  private static List<String> lines(String path) {
    try {
      return TextFile.read(Path.of(path)).lines().toList();
    } catch (IOException e) {
      throw new IllegalArgumentException(path + " cannot be read: " + e.getMessage(), e);
    }
  }

  @Command(name = "create", description = "Registers the task definition, if it has changed.")
  int create(@Mixin Target target) throws IOException, InterruptedException {
    return run(target, Project::definition);
  }

  @Command(
      name = "up",
      aliases = "start",
      description = "Starts a task, or replaces those of an older definition.")
  int up(@Mixin Target target) throws IOException, InterruptedException {
    return run(target, project -> new ProjectTasks(project).up());
  }

  @Command(name = "ps", aliases = "list", description = "Lists the containers of the project.")
  int ps(@Mixin Target target) throws IOException, InterruptedException {
    return run(
        target, project -> new ProjectTasks(project).table().forEach(project.out()::println));
  }

  @Command(name = "scale", description = "Changes the number of tasks.")
  int scale(@Mixin Target target, @Within(min = 0) @Parameters(paramLabel = "N") int count)
      throws IOException, InterruptedException {
    return run(target, project -> new ProjectTasks(project).scale(count));
  }

  @Command(
      name = "stop",
      aliases = {"down", "delete"},
      description = "Stops the tasks of the project.")
  int stop(@Mixin Target target) throws IOException, InterruptedException {
    return run(target, project -> new ProjectTasks(project).scale(0));
  }
}
