package dev.ordinal.batch;

import com.google.common.collect.Iterables;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.plan.Backlog;
import dev.ordinal.batch.plan.Candidate;
import dev.ordinal.batch.plan.QueuePlanner;
import dev.ordinal.batch.plan.Turn;
import dev.ordinal.engine.planning.EmptyCluster;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * What the scheduler would give each waiting job of a cluster in one state of the store.
 *
 * @param order the order ID of that state
 * @param turns by job, in the order of the queue
 */
public record Forecast(long order, SequencedMap<String, Turn> turns) {
  /** Reads all jobs. */
  public static Forecast of(Catalog seen, String cluster, Moment now) {
    return of(seen, cluster, List.of(), now);
  }

  /** The same with jobs that are not submitted. */
  static Forecast of(Catalog seen, String cluster, List<Candidate> more, Moment now) {
    return of(seen, cluster, JobRows.all(seen, ""), more, now);
  }

  /** The same as if the store had only the {@code stored} jobs. */
  static Forecast of(
      Catalog seen, String cluster, Stream<JobState> stored, List<Candidate> more, Moment now) {
    Backlog backlog = new Backlog();
    Shapes shapes = new Shapes();
    more.forEach(backlog::put);
    stored
        .filter(each -> !each.job().isOver() && each.job().request().cluster().equals(cluster))
        .forEach(each -> shapes.candidate(seen, each).ifPresent(backlog::put));
    EmptyCluster empty = new EmptyCluster(seen, cluster);
    CatalogClusterView view = new CatalogClusterView(seen, cluster, empty, new PastUsage(), now);
    SequencedMap<String, Turn> turns = new LinkedHashMap<>();
    boolean isFirst = true;
    for (Turn turn :
        new QueuePlanner(view.queue(), backlog, view, new Random(0)).forecast().turns()) {
      Candidate job = turn.candidate();
      Turn explained =
          turn.preferring(() -> empty.whyNot(job.need(), job.shape().rules(), job.together()));
      if (turn.claim() != Turn.Claim.NOTHING) {
        PreemptionOptions options = new PreemptionOptions(view.scope(), isFirst && view.isOld(job));
        explained =
            explained.withRoom(
                () -> Preemption.dryRun(seen, JobPreemption.request(job), options, now));
        isFirst &= turn.claim() == Turn.Claim.QUOTA;
      }
      turns.put(job.name(), explained);
    }
    return new Forecast(seen.order(), Collections.unmodifiableSequencedMap(turns));
  }

  /** Empty if the job has nothing to start. */
  public Optional<Turn> turn(String job) {
    return Optional.ofNullable(turns.get(job));
  }

  /** Why tasks of the job wait; empty if none has to. */
  public Optional<WaitReason> reason(String job) {
    return turn(job).flatMap(Turn::reason);
  }

  /** The place of a waiting job in the queue, from 1. */
  int position(String job) {
    return Iterables.indexOf(turns.keySet(), job::equals) + 1;
  }
}
