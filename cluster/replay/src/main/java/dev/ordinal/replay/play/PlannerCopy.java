package dev.ordinal.replay.play;

import com.google.common.collect.Comparators;
import com.google.common.math.LongMath;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.protocol.SchedulerSession;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.PlanResult;
import dev.ordinal.proto.scheduler.v1.Refusal;
import dev.ordinal.proto.scheduler.v1.State;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves one copy of a custom job scheduler, with the session that a manager would use. */
final class PlannerCopy implements SchedulerCopy {
  private static final int PLANS_AT_ONE_TIME_MAX = 20_000;

  /** A cluster takes one plan with suspensions, and one task of it, in these times. */
  private static final Duration REST_A_PLAN = Duration.ofMillis(500);

  private static final Duration REST_A_TASK = Duration.ofMillis(10);

  private final SimulatedCluster cluster;
  private final Contender.OfPlanner contender;
  private final StateTimes times;
  private final TraceClock clock;
  private @Nullable Running running;
  private String cursor = "";
  private List<Refusal> refusals = List.of();

  /** The plan that is on its way to the session. */
  private @Nullable Plan sent;

  private long wakeAt = Trace.NEVER;
  private long delayedUntil;
  private boolean losesAnswer;
  private long conflicts;
  private long plannedAt;
  private int plansAtThatTime;
  private @Nullable Refusal firstInvalid;

  private record Running(Planner planner, SchedulerSession session) {}

  PlannerCopy(SimulatedCluster cluster, Contender.OfPlanner contender, StateTimes times) {
    this.cluster = cluster;
    this.contender = contender;
    this.times = times;
    this.clock = times.clock();
    restart();
  }

  /** When it acts next if nothing changes, or {@link Trace#NEVER}. */
  long wakeAt() {
    return sent == null ? wakeAt : delayedUntil;
  }

  /** Asks for a plan if the state has changed, or a wake-up is due. */
  void plan() {
    if (running == null || sent != null) {
      return;
    }
    String before = cursor;
    List<State> parts = new ArrayList<>();
    do {
      State.Builder part = times.exact(running.session().state(cursor));
      parts.add(part.addAllRefusals(part.getMore() ? List.of() : refusals).build());
      cursor = part.getCursor();
    } while (parts.getLast().getMore());
    if (!cursor.equals(before) || wakeAt <= clock.now()) {
      Planner planner = running.planner();
      sent = blaming(() -> ask(planner, parts));
    }
  }

  private Plan ask(Planner planner, List<State> parts) {
    plansAtThatTime = plannedAt == clock.now() ? plansAtThatTime + 1 : 1;
    plannedAt = clock.now();
    if (plansAtThatTime > PLANS_AT_ONE_TIME_MAX) {
      throw new IllegalArgumentException(
          "it made %d plans at one time; a plan should not undo the one before"
              .formatted(PLANS_AT_ONE_TIME_MAX));
    }
    return planner.answer(parts);
  }

  /** Commits the plan that has arrived, and returns whether there was one. */
  boolean commit() {
    Plan plan = sent;
    if (running == null || plan == null || clock.now() < delayedUntil) {
      return false;
    }
    sent = null;
    SchedulerSession session = running.session();
    // The session has another clock, so it gets a wake-up only to refuse it.
    Plan timeless =
        Double.isFinite(plan.getWakeAt()) ? plan.toBuilder().clearWakeAt().build() : plan;
    PlanResult result = blaming(() -> session.commit(timeless));
    if (losesAnswer && plan.getItemsCount() > 0) {
      losesAnswer = false;
      result = session.commit(timeless);
    }
    note(result.getRefusalsList());
    wakeAt =
        Math.min(retryAt(result), plan.hasWakeAt() ? times.wakeUp(plan.getWakeAt()) : Trace.NEVER);
    wakeAt = Math.min(wakeAt, nextOverdue(plan));
    restAfter(plan);
    return true;
  }

  /** Returns when a job in the queue may first reserve. On a cluster, a poll finds that out. */
  private long nextOverdue(Plan plan) {
    Set<String> refused = refusals.stream().map(Refusal::getJob).collect(Collectors.toSet());
    long seconds = Queue.of(cluster.store().latest(), cluster.name()).patienceSeconds();
    return plan.getItemsList().stream()
        .filter(item -> item.getQueues() && !refused.contains(item.getJob()))
        .mapToLong(item -> times.byName().apply(item.getJob()).task().arrival() + TraceClock.SECOND)
        .map(since -> LongMath.saturatedAdd(since, TimeUnit.SECONDS.toMillis(seconds)))
        .filter(time -> time > clock.now())
        .min()
        .orElse(Trace.NEVER);
  }

  private long retryAt(PlanResult result) {
    if (!result.hasWakeAt()) {
      return Trace.NEVER;
    }
    boolean isDue =
        Math.round(result.getWakeAt() * TraceClock.SECOND) <= cluster.now().toEpochMilli();
    return clock.now() + (isDue ? 0 : TraceClock.SECOND);
  }

  /** The leases of handovers do not end in skipped time, and the store limits them. */
  private void restAfter(Plan plan) {
    Set<String> refused = refusals.stream().map(Refusal::getJob).collect(Collectors.toSet());
    long tasks =
        plan.getItemsList().stream()
            .filter(item ->
                item.getAction() == Item.Action.SUSPEND || item.getAction() == Item.Action.MOVE)
            .filter(item -> !refused.contains(item.getJob()))
            .mapToLong(item -> times.byName().apply(item.getJob()).task().terms().count())
            .sum();
    if (tasks > 0 || refusals.stream().anyMatch(each -> each.getCause() == Refusal.Cause.LIMIT)) {
      clock.stayAwake(Comparators.max(REST_A_PLAN, REST_A_TASK.multipliedBy(tasks)));
    }
  }

  private void note(List<Refusal> refused) {
    refusals = refused;
    for (Refusal each : refused) {
      if (each.getCause() == Refusal.Cause.CONFLICT) {
        conflicts++;
      } else if (each.getCause() == Refusal.Cause.INVALID && firstInvalid == null) {
        firstInvalid = each;
      }
    }
  }

  /** Describes the first item that could never have committed. */
  Optional<String> mistake() {
    return Optional.ofNullable(firstInvalid)
        .map(first ->
            "%s planned items that are not valid, the first for %s: %s"
                .formatted(contender.name(), first.getJob(), first.getMessage()));
  }

  private <T> T blaming(Supplier<T> step) {
    try {
      return step.get();
    } catch (IllegalArgumentException failure) {
      throw new IllegalArgumentException(
          "scheduler %s failed at second %d of the trace: %s"
              .formatted(contender.name(), clock.now() / TraceClock.SECOND, failure.getMessage()),
          failure);
    }
  }

  @Override
  public long conflicts() {
    return conflicts;
  }

  @Override
  public void crash() {
    Objects.requireNonNull(running).session().close();
    close();
  }

  /** Ends the scheduler without a call to the cluster, which may have failed. */
  void close() {
    if (running != null) {
      running.planner().close();
    }
    running = null;
    sent = null;
    wakeAt = Trace.NEVER;
  }

  @Override
  public void restart() {
    SchedulerSession session =
        new SchedulerSession(cluster.store(), cluster.realm(), cluster.name(), contender.name());
    running = new Running(contender.planner().get(), session);
    cursor = "";
    refusals = List.of();
  }

  @Override
  public void loseAnswer() {
    losesAnswer = true;
  }

  @Override
  public void delay(Duration time) {
    delayedUntil = clock.now() + time.toMillis();
  }
}
