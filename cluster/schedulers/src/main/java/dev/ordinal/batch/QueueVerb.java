package dev.ordinal.batch;

import dev.ordinal.batch.model.Queue;
import dev.ordinal.engine.work.Seconds;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.manager.usage.UsageLedger;
import dev.ordinal.terminal.Durations;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal batch queue}: shows and changes the settings of a queue. */
@Command(name = "queue", description = "Shows and changes the settings of a cluster's queue.")
final class QueueVerb extends JobVerb {
  @Option(
      names = "--backfill",
      arity = "1",
      paramLabel = "on|off",
      converter = Grammar.Flag.class,
      description = "Whether other jobs may pass one that does not fit. Default: on.")
  private @Nullable Boolean backfill;

  @Within(min = 0, max = Long.MAX_VALUE / 1000)
  @Option(
      names = "--patience",
      paramLabel = "SECONDS",
      converter = Grammar.LongSeconds.class,
      description = "The age at which any waiting work reserves capacity. Default: 60.")
  private @Nullable Long patienceSeconds;

  @Option(
      names = "--preemption",
      arity = "1",
      paramLabel = "on|off",
      converter = Grammar.Flag.class,
      description = "Whether tasks of less important jobs are stopped for a job. Default: off.")
  private @Nullable Boolean preemption;

  @Within(min = 1)
  @Option(
      names = "--weight",
      paramLabel = "SHARE=N",
      description =
          "How much of the cluster a share gets, compared with other shares, which have 1.")
  private SortedMap<String, Integer> weights = new TreeMap<>();

  @Within(min = 0, max = UsageLedger.DAYS_MAX)
  @Option(
      names = "--half-life",
      paramLabel = "DAYS",
      converter = Grammar.Days.class,
      description =
          "Order the shares by their past use, which decays with this half-life in days."
              + " Default: 0, only present use counts.")
  private @Nullable Integer halfLifeDays;

  @Option(
      names = "--scheduler",
      paramLabel = "SHARE=NAME",
      description = "The scheduler of a share's new jobs. Default: jobs, the shipped one.")
  private SortedMap<String, String> schedulers = new TreeMap<>();

  @Option(
      names = "--takeover-after",
      paramLabel = "TIME|never",
      converter = Grammar.TimeOrNever.class,
      description =
          "Give waiting jobs to the shipped scheduler when theirs has been absent for this time,"
              + " such as 10m. Default: never.")
  private @Nullable Duration takeoverAfter;

  @Mixin private JsonOption json = new JsonOption();

  @Override
  int run(Jobs jobs, VerbContext context) {

    Queue queue = jobs.change(readableCluster(jobs), this::changed);
    json.printOr(queue, () -> print(queue));
    return 0;
  }

  private void print(Queue queue) {
    out()
        .printf(
            "backfill: %s%npatience: %d s%npreemption: %s%n",
            queue.backfill(), queue.patienceSeconds(), queue.preemption());
    if (queue.halfLifeDays() > 0) {
      out().printf("half-life: %s%n", Phrases.count(queue.halfLifeDays(), "day"));
    }
    if (queue.takeoverSeconds() > 0) {
      out().printf("takeover after: %d s%n", queue.takeoverSeconds());
    }
    queue.schedulers().forEach((share, name) -> out().printf("scheduler of %s: %s%n", share, name));
    queue.weights().forEach((share, weight) -> out().printf("%s: %d%n", share, weight));
  }

  private Queue changed(Queue before) {
    SortedMap<String, Integer> all = new TreeMap<>(before.weights());
    all.putAll(weights);
    SortedMap<String, String> byShare = new TreeMap<>(before.schedulers());
    byShare.putAll(schedulers);
    return new Queue(
        backfill == null ? before.backfill() : backfill,
        patienceSeconds == null ? before.patienceSeconds() : patienceSeconds,
        preemption == null ? before.preemption() : preemption,
        all,
        halfLifeDays == null ? before.halfLifeDays() : halfLifeDays,
        byShare,
        takeoverAfter == null ? before.takeoverSeconds() : takeoverSeconds(takeoverAfter));
  }

  private static long takeoverSeconds(Duration time) {
    if (time.equals(Durations.NEVER)) {
      return 0;
    }
    long seconds = Seconds.of(time);
    if (seconds < 1 || seconds > TaskLimits.SECONDS_MAX) {
      throw new IllegalArgumentException(
          "--takeover-after is 1s to ten years, or never, not '%s'"
              .formatted(Durations.text(time)));
    }
    return seconds;
  }
}
