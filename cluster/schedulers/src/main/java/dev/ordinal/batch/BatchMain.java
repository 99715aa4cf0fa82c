package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.plan.Turn;
import dev.ordinal.batch.plan.Wait;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.program.RealmOptions;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The verb {@code batch}: runs the scheduler of jobs, and manages its queue. */
@Command(
    name = "ordinal batch",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    synopsisSubcommandLabel = "COMMAND",
    description = "Runs jobs to completion, in the order of a queue.",
    subcommands = {SubmitVerb.class, QueueVerb.class})
public final class BatchMain {
  private BatchMain() {}

  public static void main(String[] arguments) {
    String[] given = arguments.length == 0 ? new String[] {"--help"} : arguments;
    FatalErrors.endTheProcess();
    System.exit(commandLine().execute(given));
  }

  static CommandLine commandLine() {
    return CommandLines.of(new BatchMain(), new PlainErrors());
  }

  @Command(
      name = "run",
      description =
          "Runs the scheduler of jobs until it is interrupted. Run as many as you like; no"
              + " task is started twice.")
  int run(@Mixin StoreOptions store, @Mixin RealmOptions realm) throws InterruptedException {
    BatchScheduler scheduler = BatchScheduler.start(store.addresses(), realm.realm());
    return Verb.serve("runs jobs", scheduler::close);
  }

  @Command(name = "list", description = "Lists the jobs of a cluster, and why they are waiting.")
  int list(@Mixin JobsAt at) {
    return at.with(jobs -> {
      Jobs.Forecast forecast = jobs.forecast(at.cluster());
      System.out.println(Lines.HEAD);
      jobs.all(at.cluster())
          .forEach(job -> System.out.println(Lines.of(job, forecast.of(job.name()))));
    });
  }

  @Command(name = "cancel", description = "Cancels a job and stops its tasks.")
  int cancel(
      @Mixin JobsAt at, @Parameters(paramLabel = "JOB", description = "Its name.") String name) {
    return at.with(jobs -> System.out.println(Lines.of(jobs.cancel(name), Optional.empty())));
  }

  @Command(
      name = "explain",
      description = "Shows what a job gets now, and why other instances cannot run its next task.")
  int explain(
      @Mixin JobsAt at, @Parameters(paramLabel = "JOB", description = "Its name.") String name) {
    return at.with(jobs -> {
      Job job = jobs.job(name);
      Jobs.Forecast forecast = jobs.forecast(job.wish().cluster());
      Optional<Turn> turn = forecast.of(name);
      System.out.println(Lines.of(job, turn));
      if (turn.map(Turn::why).orElse(null) instanceof Wait.NoPlace noPlace) {
        noPlace
            .obstacles()
            .forEach((instance, obstacle) -> System.out.printf("%s  %s%n", instance, obstacle));
      }
      turn.ifPresent(each ->
          System.out.printf(
              "turn %d of %d at order ID %d%n",
              forecast.turns().indexOf(each) + 1, forecast.turns().size(), forecast.order()));
    });
  }
}
