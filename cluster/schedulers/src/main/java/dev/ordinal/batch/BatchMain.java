package dev.ordinal.batch;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import com.google.common.collect.Multisets;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.program.RealmOptions;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import java.util.Iterator;
import java.util.List;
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
    subcommands = {
      SubmitVerb.class,
      SubmitFileVerb.class,
      ListVerb.class,
      WaitVerb.class,
      QueueVerb.class
    })
public final class BatchMain {
  private static final int CLEANED_AT_ONCE = 2_000;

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

  @Command(name = "cancel", description = "Cancels a job and stops its tasks.")
  int cancel(
      @Mixin JobsAt at, @Parameters(paramLabel = "JOB", description = "Its name.") String name) {
    return at.with(jobs -> System.out.println(Lines.of(jobs.cancel(name), Optional.empty())));
  }

  @Command(
      name = "cancel-all",
      description = "Cancels the jobs of a cluster and stops their tasks.")
  int cancelAll(@Mixin JobFilter filter, @Mixin JobsAt at) {
    return at.with(jobs -> {
      List<JobState> open = filter.open(jobs.store().current(), at.cluster()).toList();
      jobs.cancelAll(open, new ProgressLines("cancelled"));
      System.out.printf("cancelled %s%n", Phrases.count(open.size(), "job"));
    });
  }

  @Command(
      name = "clean",
      description =
          "Deletes the jobs that have ended, which frees their names."
              + " The scheduler does so after a day.")
  int clean(@Mixin JobFilter filter, @Mixin JobsAt at) {
    return at.with(jobs -> {
      Catalog seen = jobs.store().current();
      int all =
          Multisets.filter(filter.count(seen, at.cluster()), JobFilter.ENDED::contains).size();
      Iterator<JobState> ended =
          filter.select(seen, at.cluster()).filter(each -> each.job().isOver()).iterator();
      Jobs.Progress progress = new ProgressLines("deleted");
      int done = 0;
      while (ended.hasNext()) {
        List<JobState> some = ImmutableList.copyOf(Iterators.limit(ended, CLEANED_AT_ONCE));
        jobs.forget(some, Jobs.Progress.NONE);
        done += some.size();
        progress.reached(done, all);
      }
      System.out.printf("deleted %s%n", Phrases.count(done, "job"));
    });
  }

  @Command(
      name = "explain",
      description = "Shows what a job gets now, and why the instances cannot run its next task.")
  int explain(
      @Mixin JobsAt at, @Parameters(paramLabel = "JOB", description = "Its name.") String name) {
    return at.with(jobs -> {
      Catalog seen = jobs.mirrored(all -> all.store().current());
      JobState job = Jobs.known(seen, name);
      JobDiagnosis.warnings(seen, job.job().wish().cluster(), List.of(job))
          .forEach(System.err::println);
      Forecast forecast = Forecast.of(seen, job.job().wish().cluster(), jobs.now());
      System.out.println(Lines.of(job, Optional.empty()));
      forecast
          .turn(name)
          .ifPresent(turn -> {
            Lines.of(turn, WaitWords::sentences).forEach(System.out::println);
            System.out.printf(
                "turn %d of %d at order ID %d%n",
                forecast.position(name), forecast.turns().size(), forecast.order());
          });
    });
  }
}
