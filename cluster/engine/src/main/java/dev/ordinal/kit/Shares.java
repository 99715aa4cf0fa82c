package dev.ordinal.kit;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The part of the work that one copy of a scheduler does in a pass. Copies see the same state and
 * decide alike, so without it all would start the same tasks, and only one could succeed. What a
 * copy has left undone for a while belongs to the next one. For one thread.
 */
public final class Shares {
  /** The only share: all the work. */
  public static final Shares ALL = new Shares(List.of(""), "", 0, Map.of());

  /**
   * Only a copy that hangs is slower: the work of one that has ended belongs to others at once,
   * when its record is gone.
   */
  private static final long PATIENCE_NANOS = Duration.ofMinutes(1).toNanos();

  private final List<String> copies;
  private final String self;
  private final long now;

  /** When each piece of work was first seen undone; for those of the last pass. */
  private final Map<String, Long> before;

  private final Map<String, Long> undone = new HashMap<>();

  private Shares(List<String> copies, String self, long now, Map<String, Long> before) {
    this.copies = copies;
    this.self = self;
    this.now = now;
    this.before = before;
  }

  /**
   * The shares of the next pass.
   *
   * @param present the names of all copies that run
   * @param own the name of this copy, which may not be among them yet
   * @param nanos the time, as of {@link System#nanoTime}
   */
  Shares next(Collection<String> present, String own, long nanos) {
    TreeSet<String> all = new TreeSet<>(present);
    all.add(own);
    return new Shares(List.copyOf(all), own, nanos, undone);
  }

  /**
   * Whether this copy should do a piece of work now.
   *
   * @param work a name for it that is the same in all copies and passes
   */
  public boolean has(String work) {
    long since = before.getOrDefault(work, now);
    undone.put(work, since);
    // The first one keeps it: copies count turns from different moments, and all could wait.
    return owner(work, 0).equals(self) || owner(work, (now - since) / PATIENCE_NANOS).equals(self);
  }

  private String owner(String work, long turns) {
    return copies.get(Math.floorMod(work.hashCode() + turns, copies.size()));
  }
}
