package dev.ordinal.batch;

import com.google.common.collect.Streams;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.ItemTooLargeException;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Commits changes of slices, at most one of each. A job whose tasks cannot be stored fails. For one
 * thread.
 */
final class SliceCommits {
  private final Engine engine;
  private final InstantSource clock;
  private final String cluster;
  private final List<Change> changes = new ArrayList<>();

  private record Change(Slice before, WorkItem item) {}

  SliceCommits(Engine engine, InstantSource clock, String cluster) {
    this.engine = engine;
    this.clock = clock;
    this.cluster = cluster;
  }

  void change(Slice before, Slice after) {
    changes.add(new Change(before, JobItems.changing(before, after, List.of())));
  }

  /**
   * Adds a start; see {@link JobItems#item}. The variables of an attempt can make its overrides too
   * long.
   *
   * @param owner that of the reservations which the tasks may use
   */
  void start(
      ResolvedJob job, Slice.Id id, Map<Integer, String> places, boolean isFixed, String owner) {
    Slice slice = job.state().slice(id.index());
    try {
      changes.add(
          new Change(
              slice,
              JobItems.item(engine.store().latest(), job, slice, places, isFixed)
                  .usingReservation(owner)));
    } catch (EcsException invalid) {
      if (invalid.isOfTheService()) {
        throw invalid;
      }
      changes.add(new Change(slice, failing(slice, invalid)));
    }
  }

  /** Commits all that was added, and returns the results. */
  Map<Slice.Id, ItemResult> commit() {
    if (changes.isEmpty()) {
      return Map.of();
    }
    Round round = engine.round(cluster);
    for (Change change : changes) {
      try {
        var _ = round.offer(change.item);
      } catch (ItemTooLargeException failure) {
        var _ = round.offer(failing(change.before, failure));
      }
    }
    Map<Slice.Id, ItemResult> results = new LinkedHashMap<>();
    Streams.forEachPair(
        changes.stream(),
        round.finish().stream(),
        (change, result) -> results.put(change.before.id(), result));
    return Collections.unmodifiableMap(results);
  }

  private WorkItem failing(Slice before, RuntimeException cause) {
    End end =
        new End(End.Result.FAILED, String.valueOf(cause.getMessage()), new Moment(clock.millis()));
    return JobItems.changing(before, before.ending(end), List.of());
  }
}
