package dev.ordinal.batch.plan;

import dev.ordinal.manager.placement.Amount;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a job gets now.
 *
 * @param places the instance of each task to start, by task number
 * @param held the room to hold for the job until it starts, by instance
 * @param why finds out why other tasks do not start, which takes a look at every instance; null:
 *     nothing is in their way
 */
public record Turn(
    Candidate candidate,
    SortedMap<Integer, String> places,
    @Nullable Way way,
    SortedMap<String, Amount> held,
    @Nullable Supplier<WaitReason> why) {
  public Turn {
    held = Collections.unmodifiableSortedMap(held);
    places = Collections.unmodifiableSortedMap(places);
  }

  /** The same with the reason that {@code stronger} gives, if it gives one. */
  public Turn preferring(Supplier<Optional<WaitReason>> stronger) {
    Supplier<WaitReason> own = why;
    return own == null
        ? this
        : new Turn(candidate, places, way, held, () -> stronger.get().orElseGet(own));
  }

  public Optional<WaitReason> reason() {
    return Optional.ofNullable(why).map(Supplier::get);
  }
}
