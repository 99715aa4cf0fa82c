package dev.ordinal.batch;

import dev.ordinal.batch.model.Queue;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.manager.usage.UsageLedger;
import dev.ordinal.terminal.Within;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordinal batch queue}: shows and changes the settings of a queue. */
@Command(name = "queue", description = "Shows and changes the settings of a cluster's queue.")
final class QueueVerb extends JobVerb {
  @Option(
      names = "--backfill",
      arity = "1",
      paramLabel = "true|false",
      description = "Whether other jobs may pass one that does not fit. Default: true.")
  private @Nullable Boolean backfill;

  @Within(min = 0, max = Long.MAX_VALUE / 1000)
  @Option(
      names = "--patience",
      paramLabel = "SECONDS",
      description = "The age at which any waiting work reserves room. Default: 60.")
  private @Nullable Long patienceSeconds;

  @Option(
      names = "--preemption",
      arity = "1",
      paramLabel = "true|false",
      description = "Whether tasks of less important jobs are stopped for a job. Default: false.")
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
      description =
          "Order the shares by their past use, which counts half after so many days."
              + " Default: 0, only present use counts.")
  private @Nullable Integer halfLifeDays;

  @Override
  int run(Jobs jobs, VerbContext context) {

    Queue queue = jobs.change(readableCluster(jobs), this::changed);
    out()
        .printf(
            "backfill: %s%npatience: %d s%npreemption: %s%n",
            queue.backfill(), queue.patienceSeconds(), queue.preemption());
    if (queue.halfLifeDays() > 0) {
      out().printf("half-life: %s%n", Phrases.count(queue.halfLifeDays(), "day"));
    }
    queue.weights().forEach((share, weight) -> out().printf("%s: %d%n", share, weight));
    return 0;
  }

  private Queue changed(Queue before) {
    SortedMap<String, Integer> all = new TreeMap<>(before.weights());
    all.putAll(weights);
    return new Queue(
        backfill == null ? before.backfill() : backfill,
        patienceSeconds == null ? before.patienceSeconds() : patienceSeconds,
        preemption == null ? before.preemption() : preemption,
        all,
        halfLifeDays == null ? before.halfLifeDays() : halfLifeDays);
  }
}
