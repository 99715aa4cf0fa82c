package dev.ordinal.batch.plan;

import dev.ordinal.manager.model.Entitlement;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The waiting jobs of a share that differ only in age. If one does not fit, none does. */
final class Lane {
  private final Key key;
  private final NavigableSet<Candidate> jobs = new TreeSet<>(Candidate.BY_AGE);
  private State state = State.READY;

  /**
   * What its jobs have in common.
   *
   * @param together as in {@link Candidate#together}
   * @param holdMillis for how long a task keeps its room at most
   * @param only the name of a job that is like no other, because it holds room or restarts. Its
   *     lane is always ready
   */
  record Key(
      Entitlement entitlement,
      Shape.Demands demands,
      int together,
      long holdMillis,
      @Nullable String only) {}

  /** What earlier passes have found out. */
  enum State {
    READY,
    /** Its jobs did not fit. Only an instance that has changed since then can help them. */
    BLOCKED,
    /** They would not even fit if nothing ran, so nothing is reserved for them. */
    HOPELESS
  }

  Lane(Key key) {
    this.key = key;
  }

  Key key() {
    return key;
  }

  NavigableSet<Candidate> jobs() {
    return jobs;
  }

  Candidate head() {
    return jobs.first();
  }

  State state() {
    return state;
  }

  void become(State other) {
    state = other;
  }
}
