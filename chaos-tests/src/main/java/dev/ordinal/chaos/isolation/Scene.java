package dev.ordinal.chaos.isolation;

import static dev.ordinal.chaos.isolation.Time.MILLISECOND;
import static dev.ordinal.chaos.isolation.Time.SECOND;

import dev.ordinal.simulation.conditions.Chance;
import java.util.List;
import java.util.stream.IntStream;

/** The machines and the greedy programs of one seed. */
final class Scene {
  /** Longer than a client's timeout, so that queues reach their steady state. */
  static final long DURATION = 14 * SECOND;

  /** The Java client's bound on the unanswered bytes of a connection. */
  private static final long UNANSWERED_BYTES_MAX = 8 << 20;

  private static final List<Shape> BULK = List.of(Shape.PUTS, Shape.FRAME, Shape.ALLOCATIONS);

  private final Kind kind;
  private final Chance chance;
  private final Hardware hardware;
  private final List<Habit> habits;

  /** Consecutive seeds take them in turn. */
  enum Kind {
    MIXED,
    BULK_LOAD,
    OVERLOAD,
    DELETIONS,
    LARGE_VALUES,
    GIVING_UP
  }

  Scene(long seed, Chance chance) {
    this.kind = List.of(Kind.values()).get(Math.floorMod(seed, Kind.values().length));
    this.chance = chance;
    Hardware drawn = Hardware.draw(chance);
    long round = Math.floorDiv(seed, Kind.values().length);
    this.hardware = Math.floorMod(round, 4) == 3 ? drawn.withThrottledLeader() : drawn;
    this.habits = drawHabits();
  }

  Kind kind() {
    return kind;
  }

  Hardware hardware() {
    return hardware;
  }

  List<Habit> habits() {
    return habits;
  }

  /** The time of the largest transaction, on the disk and in the state machine. */
  long largest() {
    return habits.stream()
        .mapToLong(habit -> habit.cost() + habit.shape().work().bytes() * hardware.byteNanos())
        .max()
        .orElseThrow();
  }

  /** The journal's budget for the deletions of a slot, which is a quarter of the largest one. */
  long slotBudget() {
    return largest() / 4;
  }

  /** The largest transaction, and the smaller deletions that may come before it in its slot. */
  long longestSlot() {
    return largest() + (habits.stream().anyMatch(Habit::varies) ? slotBudget() : 0);
  }

  /** Whether other work can end up behind a deletion that takes far longer than its estimate. */
  boolean hasSurprisingWaits() {
    return habits.size() > 1 && habits.stream().anyMatch(Habit::varies);
  }

  private List<Habit> drawHabits() {
    return switch (kind) {
      case BULK_LOAD -> List.of(flood("0", 1, chance.pick(BULK), chance.pick(50, 100, 400), false));
      case OVERLOAD ->
          IntStream.range(0, chance.between(2, 4)).mapToObj(i -> crowd("" + i, false)).toList();
      case DELETIONS -> List.of(deletions("0"));
      case LARGE_VALUES -> List.of(largeValues("0"));
      case GIVING_UP -> List.of(crowd("0", true), crowd(chance.oneIn(2) ? "0" : "1", false));
      case MIXED ->
          List.of(
              flood("0", chance.pick(1, 60), chance.pick(BULK), chance.pick(50, 100, 400), false),
              deletions(chance.oneIn(2) ? "0" : "1"),
              largeValues(chance.oneIn(2) ? "0" : "2"));
    };
  }

  private Habit crowd(String identity, boolean givesUp) {
    int connections = chance.pick(1, 4, 60, 600);
    return flood(identity, connections, chance.pick(BULK), chance.between(80, 125), givesUp);
  }

  private Habit largeValues(String identity) {
    return flood(identity, chance.pick(1, 20), Shape.LARGE_VALUE, chance.pick(50, 100), false);
  }

  /** It keeps seconds of work unanswered. {@code percent} is the error of the nominal cost. */
  private Habit flood(String identity, int connections, Shape shape, int percent, boolean givesUp) {
    long cost = shape.work().nanos() * hardware.slowdown() * percent / 100;
    long wanted = chance.pick(2, 5, 20) * SECOND / cost / connections;
    int depth = Math.clamp(wanted, 1, (int) (UNANSWERED_BYTES_MAX / shape.work().bytes()));
    return new Habit(identity, connections, shape, cost, false, depth, timeout(), givesUp);
  }

  private Habit deletions(String identity) {
    long cost = chance.pick(300, 1_400, 4_000) * MILLISECOND;
    int connections = chance.pick(1, 1, 20);
    boolean varies = chance.oneIn(2);
    return new Habit(
        identity, connections, Shape.DELETION, cost, varies, chance.pick(1, 8), timeout(), false);
  }

  /** No outcome can come in time if a deletion takes longer than the timeout. */
  private long timeout() {
    return (kind == Kind.MIXED || kind == Kind.DELETIONS ? 10 : chance.pick(3, 10)) * SECOND;
  }

  @Override
  public String toString() {
    return "%s; %s".formatted(habits, hardware);
  }
}
