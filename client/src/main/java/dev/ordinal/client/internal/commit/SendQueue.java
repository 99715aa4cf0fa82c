package dev.ordinal.client.internal.commit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The transactions that wait to be sent, in their order. Those that were sent before go first. */
final class SendQueue {
  private final Deque<PendingCommit> waiting = new ArrayDeque<>();
  private final TreeMap<Long, PendingCommit> repeats = new TreeMap<>();

  void add(PendingCommit commit) {
    waiting.add(commit);
  }

  void repeat(PendingCommit commit) {
    repeats.put(commit.tag(), commit);
  }

  /** Those that were never sent. */
  List<PendingCommit> unsent() {
    return List.copyOf(waiting);
  }

  @Nullable PendingCommit first() {
    while (!waiting.isEmpty() && waiting.element().isDone()) {
      waiting.remove();
    }
    return repeats.isEmpty() ? waiting.peek() : repeats.firstEntry().getValue();
  }

  /** Removes {@code commit}, which {@link #first} has returned. */
  void take(PendingCommit commit) {
    if (repeats.isEmpty() || repeats.remove(commit.tag()) == null) {
      waiting.remove();
    }
  }

  /** {@code commit} has its outcome. */
  void ended(PendingCommit commit) {
    if (!repeats.isEmpty()) {
      repeats.remove(commit.tag());
    }
  }
}
