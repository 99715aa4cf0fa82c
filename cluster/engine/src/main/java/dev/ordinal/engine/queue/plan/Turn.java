package dev.ordinal.engine.queue.plan;

import dev.ordinal.manager.waiting.WaitReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A turn says what some work gets in one pass. */
public final class Turn {
  private final WaitingWork work;
  private final List<String> places = new ArrayList<>();
  private Shortage shortage = Shortage.NONE;
  private @Nullable Supplier<WaitReason> why;

  /** Says what the work should reserve or preempt for, after its starts. */
  public enum Shortage {
    NONE,
    ROOM,
    QUOTA,

    /** A rival is about to take its capacity. It keeps its reservations, and asks for no more. */
    RIVAL
  }

  Turn(WaitingWork work) {
    this.work = work;
  }

  /** Returns the turn of work for which its scheduler has found no place. */
  public static Turn lacking(Shortage shortage, WaitingWork work) {
    Turn turn = new Turn(work);
    turn.lacks(shortage);
    return turn;
  }

  public WaitingWork work() {
    return work;
  }

  /** Returns the instance ID of each task that starts. */
  public List<String> places() {
    return Collections.unmodifiableList(places);
  }

  public Shortage shortage() {
    return shortage;
  }

  /** Returns whether the work should ask for reservations and victims. */
  public boolean needsRoom() {
    return shortage == Shortage.ROOM || shortage == Shortage.QUOTA;
  }

  /** Returns why further tasks do not start. Finding that out examines every instance. */
  public Optional<WaitReason> reason() {
    return Optional.ofNullable(why).map(Supplier::get);
  }

  public boolean isBlocked() {
    return why != null;
  }

  boolean isDone() {
    return isBlocked() || places.size() == work.tasks();
  }

  void start(List<String> instances) {
    places.addAll(instances);
  }

  void block(Supplier<WaitReason> reason) {
    why = reason;
  }

  void lacks(Shortage what) {
    shortage = what;
  }
}
