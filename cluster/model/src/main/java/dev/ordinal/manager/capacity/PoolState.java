package dev.ordinal.manager.capacity;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the scaler remembers of a pool, and what it has to say about it.
 *
 * @param configured false: the server that scales has no valid file for it any more
 * @param trouble null: the last machine has joined
 * @param misfits by the hash of a kind of task that a new machine could not run after all: when to
 *     try again
 * @param obstacles why waiting work gets no machine from it
 * @param decisions the latest, the oldest first
 */
public record PoolState(
    MachinePool pool,
    boolean configured,
    @Nullable Trouble trouble,
    SortedMap<String, Moment> misfits,
    List<String> obstacles,
    List<Decision> decisions) {
  private static final int DECISIONS_MAX = 20;

  public PoolState {
    misfits = ImmutableSortedMap.copyOf(misfits);
    obstacles = List.copyOf(obstacles);
    decisions =
        List.copyOf(
            decisions.subList(Math.max(0, decisions.size() - DECISIONS_MAX), decisions.size()));
  }

  /** New machines have failed this often in a row. None is created until the pause is over. */
  public record Trouble(int failures, String last, Moment pausedUntil) {}

  /** A step that the scaler has taken, as a sentence. */
  public record Decision(Moment at, String text) {}

  /** Returns the state of a pool with these settings. A change forgets what went wrong before. */
  public static PoolState of(MachinePool pool, Optional<PoolState> stored) {
    return stored
        .filter(known -> known.configured && known.pool.equals(pool))
        .orElseGet(() ->
            new PoolState(
                pool,
                true,
                null,
                new TreeMap<>(),
                List.of(),
                stored.map(PoolState::decisions).orElse(List.of())));
  }

  public PoolState unconfigured() {
    return new PoolState(pool, false, trouble, misfits, List.of(), decisions);
  }

  public PoolState with(@Nullable Trouble other) {
    return new PoolState(pool, configured, other, misfits, obstacles, decisions);
  }

  public PoolState with(SortedMap<String, Moment> otherMisfits, List<String> otherObstacles) {
    return new PoolState(pool, configured, trouble, otherMisfits, otherObstacles, decisions);
  }

  public PoolState telling(List<String> texts, Moment now) {
    return new PoolState(
        pool,
        configured,
        trouble,
        misfits,
        obstacles,
        Stream.concat(decisions.stream(), texts.stream().map(text -> new Decision(now, text)))
            .toList());
  }
}
