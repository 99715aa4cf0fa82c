package dev.ordinal.ecscli;

import com.google.common.base.Suppliers;
import dev.ordinal.ecscli.compose.ComposeContext;
import dev.ordinal.ecscli.compose.ComposeOptions;
import dev.ordinal.ecscli.compose.ComposeProject;
import dev.ordinal.ecscli.compose.Definition;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** {@code compose}: runs a Compose file as tasks or as a service. */
@Command(
    name = "compose",
    synopsisSubcommandLabel = "COMMAND",
    description = "Runs the containers of a Compose file as tasks.",
    subcommands = ServiceVerb.class)
final class ComposeVerb {
  @SuppressWarnings("NullAway.Init") // picocli sets it before the verb runs
  @Spec
  private CommandSpec command;

  @Option(
      names = {"-f", "--file"},
      defaultValue = "${env:COMPOSE_FILE:-docker-compose.yml}",
      paramLabel = "FILE",
      description =
          "A Compose file; later ones override earlier ones (default: COMPOSE_FILE, or"
              + " docker-compose.yml or compose.yaml with its override file).")
  private List<String> files = new ArrayList<>();

  @Option(
      names = {"-p", "--project-name"},
      paramLabel = "NAME",
      description =
          "Name of task definition and service (default: COMPOSE_PROJECT_NAME, the file's 'name',"
              + " or the folder's).")
  private @Nullable String name;

  @Option(
      names = "--env-file",
      paramLabel = "FILE",
      description = "Variables for the Compose files (default: .env beside the first one).")
  private List<String> envFiles = new ArrayList<>();

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description = "Also run the services of this profile (default: COMPOSE_PROFILES).")
  private List<String> profiles = new ArrayList<>();

  @Option(
      names = "--ecs-params",
      paramLabel = "FILE",
      description = "Settings of ECS that Compose lacks (default: ecs-params.yml).")
  private @Nullable String ecsParams;

  @Option(names = "--task-role-arn", paramLabel = "ARN", description = "The role of the tasks.")
  private @Nullable String taskRoleArn;

  /** The work of a command. */
  interface Work<T> {
    void on(T subject) throws IOException, InterruptedException;
  }

  int run(Target target, Work<Project> work) throws IOException, InterruptedException {
    Supplier<ComposeProject> files = Suppliers.memoize(this::project);
    Optional<String> given = ComposeProject.givenName(options(), context());
    String projectName = given.orElseGet(() -> nameIn(files));
    Optional<String> former = given.isPresent() ? Optional.empty() : files.get().replacedName();
    try (ClusterApi api = target.connect()) {
      Project project = new Project(projectName, files, api, target.out(), target.err());
      if (former.isPresent()) {
        project.checkNotRenamed(former.get());
      }
      work.on(project);
    }
    return 0;
  }

  private static String nameIn(Supplier<ComposeProject> files) {
    try {
      return files.get().name();
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(
          wrong.getMessage() + "; with --project-name, tasks can be listed and stopped anyway",
          wrong);
    }
  }

  private ComposeProject project() {
    return new ComposeProject(options(), context());
  }

  private static ComposeContext context() {
    return ProjectFiles.context(Path.of(""), System.getenv());
  }

  private ComposeOptions options() {
    // Without --file, the project also looks for the other usual names, and for an override file.
    boolean isNamed = command.commandLine().getParseResult().hasMatchedOption("--file");
    return new ComposeOptions(
        isNamed ? files : List.of(),
        envFiles,
        profiles,
        Optional.ofNullable(name),
        Optional.ofNullable(ecsParams),
        Optional.ofNullable(taskRoleArn));
  }

  @Command(name = "config", description = "Prints the task definition as JSON. Needs no manager.")
  void config(@Mixin JsonOption json) {
    CommandLine line = command.commandLine();
    Definition definition = Project.read(project(), line.getErr()).definition();
    JsonMapper mapper = Times.SECONDS.mapper();
    json.printOr(
        definition,
        () ->
            line.getOut()
                .println(mapper.writerWithDefaultPrettyPrinter().writeValueAsString(definition)));
  }

  @Command(name = "create", description = "Registers the task definition, if it has changed.")
  int create(@Mixin Target target) throws IOException, InterruptedException {
    return run(target, Project::register);
  }

  @Command(
      name = "up",
      aliases = "start",
      description = "Starts a task, or replaces the tasks of an older definition.")
  int up(@Mixin Target target) throws IOException, InterruptedException {
    return run(target, project -> new ProjectTasks(project).up());
  }

  @Command(
      name = "run",
      description = "Starts one more task with other commands, and waits for their end.")
  int runOnce(
      @Mixin Target target,
      @Parameters(
              arity = "0..*",
              paramLabel = "CONTAINER COMMAND",
              description = "A container, and its command as one argument.")
          @Nullable List<String> pairs)
      throws IOException, InterruptedException {
    Map<String, List<String>> commands = ComposeProject.commands(pairs == null ? List.of() : pairs);
    return run(target, project -> new ProjectTasks(project).runOnce(commands));
  }

  @Command(name = "ps", aliases = "list", description = "Lists the containers of the project.")
  int ps(@Mixin Target target, @Mixin JsonOption json) throws IOException, InterruptedException {
    return run(target, project -> new ProjectTasks(project).table().print(json, target.out()));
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
    return run(target, project -> new ProjectTasks(project).stop());
  }
}
