package dev.ordinal.placer.queue;

import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.fit.Fit;
import dev.ordinal.placer.request.Request;
import dev.ordinal.placer.request.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What one round commits, in this order: grants, releases, placements and claims. */
public final class Plan {
  /** So many tasks make a round, which keeps its time and its memory small. */
  private static final int TASKS_MAX = 2_048;

  private static final long BYTES_MAX = 4 << 20;

  private final List<Command> grants = new ArrayList<>();
  private final List<Reclaim> releases = new ArrayList<>();
  private final List<Placing> placements = new ArrayList<>();
  private final List<Reclaim> claims = new ArrayList<>();

  /** The keys of the tasks that it places or reserves for. Each has one call in a round. */
  private final Map<Key, Call> callsByKey = new HashMap<>();

  private long bytes;

  /**
   * A call that is to be placed.
   *
   * @param claim its reservation, which ends; null if it has none
   */
  public record Placing(Call call, Request request, Fit.Found fit, @Nullable Claim claim) {}

  /** A reservation that begins, changes or ends. Null stands for none. */
  public record Reclaim(Call call, @Nullable Claim before, @Nullable Claim after) {}

  void add(Placing placing) {
    placements.add(placing);
    bytes += placing.request.wireBytes();
    note(placing.call);
  }

  void add(Reclaim change) {
    (change.after == null ? releases : claims).add(change);
    note(change.call);
  }

  private void note(Call call) {
    for (Task task : call.request.tasks()) {
      callsByKey.put(task.key(), call);
    }
  }

  boolean hasKeyOf(Call call) {
    for (Task task : call.request.tasks()) {
      if (callsByKey.containsKey(task.key())) {
        return true;
      }
    }
    return false;
  }

  boolean isFull() {
    return callsByKey.size() >= TASKS_MAX || bytes >= BYTES_MAX;
  }

  public boolean isEmpty() {
    return callsByKey.isEmpty();
  }

  /** Whether it frees capacity, which its own calls could not see yet. */
  boolean frees() {
    return !releases.isEmpty()
        || claims.stream().anyMatch(change -> change.before != null)
        || placements.stream().anyMatch(placing -> placing.claim != null);
  }

  /** Those of the leases that its claims need. */
  public List<Command> grants() {
    return grants;
  }

  public List<Reclaim> releases() {
    return releases;
  }

  public List<Placing> placements() {
    return placements;
  }

  public List<Reclaim> claims() {
    return claims;
  }
}
