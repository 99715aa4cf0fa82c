package dev.ordinal.batch;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.manager.attempt.Absences;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the waiting jobs whose custom scheduler has been absent for too long. It counts from the
 * first job that it has seen waiting in vain. For one thread.
 */
final class Takeover {
  private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);

  private final String cluster;
  private final Absences absences = new Absences();

  /** Holds the names of the waiting jobs, by their custom scheduler. */
  private final SetMultimap<String, String> waiting = LinkedHashMultimap.create();

  Takeover(String cluster) {
    this.cluster = cluster;
  }

  void put(ResolvedJob job) {
    if (job.job().customScheduler() != null && job.waiting() > 0) {
      waiting.put(job.job().scheduler(), job.name());
    } else {
      remove(job);
    }
  }

  void remove(ResolvedJob job) {
    waiting.remove(job.job().scheduler(), job.name());
  }

  /** Returns the names of at most {@code most} jobs for the shipped scheduler. */
  List<String> due(Catalog seen, Moment now, int most) {
    if (waiting.isEmpty()) {
      absences.observe(Set.of(), now.millis());
      return List.of();
    }
    long seconds = Queue.of(seen, cluster).takeoverSeconds();
    CustomSchedulers schedulers = new CustomSchedulers(seen, cluster);
    Set<String> absent =
        waiting.keySet().stream()
            .filter(name ->
                seconds > 0
                    && !schedulers.isPresent(name)
                    && !Sharing.policy(seen, cluster).isPaused(name))
            .collect(Collectors.toCollection(TreeSet::new));
    absences.observe(absent, now.millis());
    absent.removeIf(
        name -> !absences.isLost(name, TimeUnit.SECONDS.toMillis(seconds), now.millis()));
    absent.forEach(name ->
        LOG.atWarn()
            .addKeyValue("scheduler", name)
            .addKeyValue("jobs", waiting.get(name).size())
            .log("a scheduler is absent, so the shipped scheduler takes its waiting jobs"));
    return absent.stream().flatMap(name -> waiting.get(name).stream()).limit(most).toList();
  }
}
