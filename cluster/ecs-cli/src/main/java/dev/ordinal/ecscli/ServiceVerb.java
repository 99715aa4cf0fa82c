package dev.ordinal.ecscli;

import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ScopeType;

/** {@code compose service}: keeps tasks of a Compose file running. */
@Command(
    name = "service",
    synopsisSubcommandLabel = "COMMAND",
    description = "Keeps tasks of the Compose file running.")
final class ServiceVerb {
  @SuppressWarnings("NullAway.Init") // picocli sets it before the verb runs
  @ParentCommand
  private ComposeVerb compose;

  @Within.Time(min = "0s", max = "1d")
  @Option(
      names = "--timeout",
      scope = ScopeType.INHERIT,
      defaultValue = "5",
      paramLabel = "MINUTES",
      converter = Grammar.TimeOrMinutes.class,
      description =
          "How long to wait for a change of the running tasks; 0 does not wait (default: 5).")
  private Duration timeout = Duration.ZERO;

  private int run(Target target, ComposeVerb.Work<ProjectService> work)
      throws IOException, InterruptedException {
    return compose.run(target, project -> work.on(new ProjectService(project, timeout)));
  }

  @Command(name = "create", description = "Creates the service, without tasks.")
  int create(@Mixin Target target, @Mixin ServiceOptions options)
      throws IOException, InterruptedException {
    return run(target, service -> service.create(0, options));
  }

  @Command(
      name = "up",
      description = "Creates the service with one task, or updates its task definition.")
  int up(
      @Mixin Target target,
      @Mixin ServiceOptions options,
      @Option(
              names = "--force-deployment",
              description = "Replace the tasks even if their definition has not changed.")
          boolean isForced)
      throws IOException, InterruptedException {
    return run(target, service -> service.up(options, isForced));
  }

  @Command(name = "start", description = "Starts one task if the service has none.")
  int start(@Mixin Target target) throws IOException, InterruptedException {
    return run(target, ProjectService::start);
  }

  @Command(name = "ps", aliases = "list", description = "Lists the containers of the service.")
  int ps(@Mixin Target target, @Mixin JsonOption json) throws IOException, InterruptedException {
    return run(target, service -> service.table().print(json, target.out()));
  }

  @Command(name = "scale", description = "Changes the number of tasks.")
  int scale(
      @Mixin Target target,
      @Mixin ServiceOptions options,
      @Within(min = 0) @Parameters(paramLabel = "N") int count)
      throws IOException, InterruptedException {
    return run(target, service -> service.scale(count, options.deployment()));
  }

  @Command(name = "stop", description = "Stops all tasks, but keeps the service.")
  int stop(@Mixin Target target) throws IOException, InterruptedException {
    return run(target, service -> service.scale(0, Map.of()));
  }

  @Command(
      name = "rm",
      aliases = {"delete", "down"},
      description = "Stops the tasks of the service, and deletes it.")
  int remove(@Mixin Target target) throws IOException, InterruptedException {
    return run(target, ProjectService::delete);
  }
}
