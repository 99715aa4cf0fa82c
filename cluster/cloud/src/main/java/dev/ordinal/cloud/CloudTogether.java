package dev.ordinal.cloud;

import dev.ordinal.cloud.together.Result;
import dev.ordinal.cloud.together.Together;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal cloud together}: runs all schedulers on one cluster and checks the result. */
@Command(
    name = "together",
    description = {
      "Runs two copies of each scheduler (services, daemons and jobs) on shared simulated"
          + " instances.",
      "Meanwhile the store's leader is killed, agents fail, and one copy of each program is"
          + " killed.",
      "In the end everything must run as requested. The journal is checked after each transaction."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:everything was correct", "1:a rule was broken, or a step took too long"})
final class CloudTogether extends Verb {
  private static final double PERCENT = 100;

  @Within(min = 20, max = 1_000_000)
  @Option(
      names = "--agents",
      paramLabel = "N",
      description = "Instances, 20 or more (default: ${DEFAULT-VALUE}).")
  private int agents = 1000;

  @Within(min = 1)
  @Option(
      names = "--patience",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "The time limit for each of five steps (default: ${DEFAULT-VALUE}).")
  private int patienceSeconds = 900;

  @Mixin private LauncherOption launcher = new LauncherOption();

  @Override
  public Integer call() throws InterruptedException, IOException {
    Path output = Files.createTempDirectory("ordinal-together");
    System.out.println("the output of all programs is in " + output);
    Result result =
        new Together(agents, Duration.ofSeconds(patienceSeconds), System.out::println)
            .run(launcher.launcher(), output);
    tell(result);
    return result.isGood() ? 0 : 1;
  }

  private static void tell(Result result) {
    for (SchedulerFigures each : result.schedulers()) {
      System.out.printf(
          "%s: %d tasks placed in %d attempts; conflicts in %.2f %%: %s%n",
          each.scheduler(),
          each.tasks().placed(),
          each.tasks().attempts(),
          PERCENT
              * each.conflicts().values().stream().mapToLong(Long::longValue).sum()
              / Math.max(1, each.tasks().attempts()),
          each.conflicts());
    }
    System.out.printf("%d tasks made way for a more important job%n", result.yielded());
    result.violations().forEach(System.out::println);
    System.out.printf(
        "%d transactions checked: %s; %s%n",
        result.orders(),
        result.violations().isEmpty() ? "no rule was broken" : "rules were broken",
        result.isDone() ? "everything runs as requested" : "something is still missing");
  }
}
