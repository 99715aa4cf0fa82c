package dev.ordinal.chaos.isolation;

import static dev.ordinal.chaos.isolation.Time.MILLISECOND;
import static dev.ordinal.chaos.isolation.Time.SECOND;

import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.simulation.invariant.Violation;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Measures what the clients experience, and compares it with the guarantee of isolation. */
final class Checks {
  static final String NO_ELECTION = "work causes no election";
  static final String NO_STALL = "work is no stall";

  private static final String PROBE = "a light client commits in time";
  private static final String URGENT = "the store's own commands commit in time";
  private static final String DEADLINES = "outcomes come before their deadlines";
  private static final String THROUGHPUT = "a lone client keeps its throughput";
  private static final String SHARES = "identities get equal shares";

  /** Rates count from then on. The election and the first measurements of costs come before. */
  private static final long WARM = 4 * SECOND;

  private static final int LATE_PERCENT_MAX = 1;
  private static final int THROUGHPUT_PERCENT_MIN = 85;

  /** The backlog divides a slot's time by nominal costs, which are wrong by up to a quarter. */
  private static final int SHARE_PERCENT_MIN = 60;

  private final Scene scene;

  /** The true cost of each identity's commits since {@link #WARM}. */
  private final Map<String, Long> served = new TreeMap<>();

  private @Nullable Time time;
  private long probeWait;
  private long urgentWait;
  private long commits;
  private long late;

  Checks(Scene scene) {
    this.scene = scene;
    scene.habits().forEach(habit -> served.put(habit.identity(), 0L));
  }

  void start(Time clock) {
    time = clock;
  }

  void probeWaited(long nanos) {
    probeWait = Math.max(probeWait, nanos);
    requirePrompt(PROBE, nanos);
  }

  void urgentWaited(long nanos) {
    urgentWait = Math.max(urgentWait, nanos);
    requirePrompt(URGENT, nanos);
  }

  private void requirePrompt(String claim, long waited) {
    long limit = SECOND + scene.longestSlot() + 2 * scene.hardware().latency();
    if (waited >= limit) {
      throw new Violation(claim, "the limit is %d ms".formatted(limit / MILLISECOND));
    }
  }

  /** A greedy client has its answer. {@code cost} is 0 for a refusal. */
  void answered(Waiter waiter, long cost) {
    long now = Objects.requireNonNull(time).now();
    commits += cost > 0 ? 1 : 0;
    late += now > waiter.deadlineNanos() && !waiter.isGone().getAsBoolean() ? 1 : 0;
    if (now >= WARM && now < Scene.DURATION) {
      served.merge(waiter.sender().identity(), cost, Long::sum);
    }
  }

  /** Judges the whole run. */
  void finish() {
    if (commits == 0) {
      throw new Violation(THROUGHPUT, "no greedy client has committed");
    }
    if (late * 100 > commits * LATE_PERCENT_MAX && !scene.hasSurprisingWaits()) {
      throw new Violation(DEADLINES, "more than %d %% are late".formatted(LATE_PERCENT_MAX));
    }
    if (isAlone() && throughputPercent() < THROUGHPUT_PERCENT_MIN) {
      throw new Violation(THROUGHPUT, "it has under %d %%".formatted(THROUGHPUT_PERCENT_MIN));
    }
    if (scene.kind() == Scene.Kind.OVERLOAD && leastSharePercent() < SHARE_PERCENT_MIN) {
      throw new Violation(SHARES, "one has under %d %% of its share".formatted(SHARE_PERCENT_MIN));
    }
  }

  private boolean isAlone() {
    return scene.kind() == Scene.Kind.BULK_LOAD || scene.kind() == Scene.Kind.LARGE_VALUES;
  }

  /** Of what the machines, and the client's own bound on unanswered proposals, allow. */
  private long throughputPercent() {
    Habit habit = scene.habits().getFirst();
    Hardware hardware = scene.hardware();
    long period = hardware.periodOf(habit.shape().work(), habit.cost());
    long oneCommit = hardware.latency() + 2 * scene.largest();
    long least = Math.max(period, oneCommit / habit.depth() / habit.connections());
    return servedInAll() / habit.cost() * least * 100 / (Scene.DURATION - WARM);
  }

  /** Of an equal share. */
  private long leastSharePercent() {
    long least = served.values().stream().min(Long::compare).orElseThrow();
    return least * served.size() * 100 / Math.max(1, servedInAll());
  }

  private long servedInAll() {
    return served.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The measurements so far. */
  String figures() {
    String waits =
        "probe %d ms, ticks %d ms, largest %d ms, %d late, %d commits"
            .formatted(
                probeWait / MILLISECOND,
                urgentWait / MILLISECOND,
                scene.largest() / MILLISECOND,
                late,
                commits);
    if (isAlone()) {
      return waits + ", %d %% of the capacity".formatted(throughputPercent());
    }
    return scene.kind() == Scene.Kind.OVERLOAD
        ? waits + ", least share %d %%".formatted(leastSharePercent())
        : waits;
  }
}
