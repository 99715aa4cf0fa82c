package dev.ordinal.batch;

import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.program.RealmOptions;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verb {@code batch}: runs the scheduler of jobs, and manages its queue. */
@Command(
    name = "ordinal batch",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Runs jobs to completion, in the order of a queue.",
    subcommands = {
      SubmitVerb.class,
      SubmitFileVerb.class,
      ListVerb.class,
      WaitVerb.class,
      QueueVerb.class,
      ExplainVerb.class,
      RetryVerb.class,
      CancelVerb.class,
      CancelAllVerb.class,
      CleanVerb.class,
      ScheduleVerb.class,
      SchedulesVerb.class,
      UnscheduleVerb.class
    })
public final class BatchMain {

  private BatchMain() {}

  public static void main(String[] arguments) {
    System.exit(execute(arguments));
  }

  /** Runs one command of this process, and returns its exit code. */
  public static int execute(String... arguments) {
    String[] words = arguments.length == 0 ? new String[] {"--help"} : arguments;
    FatalErrors.endTheProcess();
    return CommandLines.forWords(new BatchMain(), new PlainErrors(), words).execute(words);
  }

  public static CommandLine commandLine() {
    return CommandLines.of(new BatchMain(), new PlainErrors());
  }

  @Command(
      name = "run",
      mixinStandardHelpOptions = true,
      description =
          "Runs the scheduler of jobs until it is interrupted. Run as many as you like; no"
              + " task is started twice.")
  int run(@Mixin StoreOptions store, @Mixin RealmOptions realm) throws InterruptedException {
    BatchScheduler scheduler = BatchScheduler.start(store.addresses(), realm.realm());
    return Verb.serve("runs jobs", scheduler::close);
  }
}
