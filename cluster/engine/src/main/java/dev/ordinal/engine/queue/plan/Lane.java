package dev.ordinal.engine.queue.plan;

import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A lane holds the waiting work of one shape, in order. If the first does not fit, none does. */
final class Lane {
  private final Key key;
  private final NavigableSet<WaitingWork> work = new TreeSet<>(QueueOrder.IN_SHARE);
  private long tasks;
  private State state = State.READY;

  /**
   * A key identifies a lane.
   *
   * @param only the owner of work that is like no other, because it has a reservation or stopping
   *     tasks. Its lane is always ready
   */
  record Key(Shape shape, @Nullable String only) {}

  /** The state says what earlier passes have found out. */
  enum State {
    READY,

    /** Its work did not fit. Only an instance that has changed since then can help. */
    BLOCKED,

    /** Its work would not even fit if nothing ran, so nothing is reserved for it. */
    INFEASIBLE
  }

  Lane(Key key) {
    this.key = key;
  }

  Key key() {
    return key;
  }

  void add(WaitingWork added) {
    work.add(added);
    tasks += added.tasks();
  }

  void remove(WaitingWork removed) {
    work.remove(removed);
    tasks -= removed.tasks();
  }

  boolean isEmpty() {
    return work.isEmpty();
  }

  long tasks() {
    return tasks;
  }

  WaitingWork first() {
    return work.first();
  }

  @Nullable WaitingWork after(WaitingWork one) {
    return work.higher(one);
  }

  State state() {
    return state;
  }

  void become(State other) {
    state = other;
  }
}
