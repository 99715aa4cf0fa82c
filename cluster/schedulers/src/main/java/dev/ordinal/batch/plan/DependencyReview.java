package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.model.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Releases the held tasks of a slice whose dependencies have succeeded. A success is final, so an
 * outdated view only delays a start.
 *
 * @param slices finds the slices of other jobs, archived or not
 */
public record DependencyReview(Function<Slice.Id, Optional<Slice>> slices) {
  /**
   * Returns the slice as it is {@code now}. Its job has ended then if a whole dependency has
   * failed.
   */
  public Slice of(Slice before, Moment now) {
    if (before.job().isOver() || before.count(JobTask.State.HELD) == 0) {
      return before;
    }
    List<Dependency> open = new ArrayList<>();
    List<Optional<Slice>> peers = new ArrayList<>();
    for (Dependency dependency : before.job().waitsFor()) {
      Optional<Slice> other =
          slices
              .apply(new Slice.Id(dependency.job(), dependency.sameIndex() ? before.index() : 0))
              .filter(slice -> slice.job().wish().cluster().equals(before.job().wish().cluster()));
      Optional<End.Result> result = other.map(slice -> slice.job().end()).map(End::result);
      if (result.equals(Optional.of(End.Result.SUCCEEDED))) {
        continue;
      }
      open.add(dependency);
      if (dependency.sameIndex()) {
        peers.add(other.filter(slice -> slice.parts().size() == before.parts().size()));
      } else if (other.isEmpty() || result.isPresent()) {
        String what = result.map(each -> "has ended as " + each).orElse("was deleted");
        return before.ended(
            new End(
                End.Result.FAILED, "its dependency %s %s".formatted(dependency.job(), what), now));
      }
    }
    Slice slice = new Slice(before.job().waitingFor(open), before.index(), before.parts());
    return peers.size() < open.size()
        ? slice
        : slice.with(
            slice.numbers(_ -> true).stream()
                .map(number -> released(slice.part(number), number, peers))
                .toList());
  }

  private static JobTask released(JobTask part, int number, List<Optional<Slice>> peers) {
    if (!part.is(JobTask.State.HELD)) {
      return part;
    }
    JobTask.State next = JobTask.State.WAITING;
    for (Optional<Slice> peer : peers) {
      JobTask.State state =
          peer.map(slice -> slice.part(number).state()).orElse(JobTask.State.FAILED);
      if (state == JobTask.State.SUCCEEDED) {
        continue;
      } else if (state == JobTask.State.FAILED || peer.orElseThrow().job().isOver()) {
        return part.in(JobTask.State.FAILED);
      }
      next = JobTask.State.HELD;
    }
    return part.in(next);
  }
}
