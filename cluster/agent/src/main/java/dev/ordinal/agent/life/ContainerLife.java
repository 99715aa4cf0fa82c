package dev.ordinal.agent.life;

import dev.ordinal.agent.life.ContainerPlan.Until;
import dev.ordinal.manager.attempt.StuckTasks;
import dev.ordinal.manager.model.Container.Observed;
import dev.ordinal.manager.model.ContainerWarnings;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The state of one container of a {@link TaskLife}. */
final class ContainerLife {
  enum Phase {
    NEW,
    PULLING,
    /** For the other images, and for its dependencies. */
    WAITING,
    STARTING,
    CANCELING,
    RUNNING,
    /** Its restart policy applies, unless the task stops. */
    EXITED,
    STOPPING,
    /** It stops without regard to its stop timeout. */
    FENCED,
    ENDED
  }

  private final ContainerPlan plan;
  private Phase phase = Phase.NEW;
  private HealthStatus health = HealthStatus.UNKNOWN;

  private ServerHealth servers = new ServerHealth();

  /** The latest one; null: it has never run. */
  private @Nullable ContainerStart start;

  /** Null while it runs, and if the task stopped before its start. */
  private @Nullable ContainerExit exit;

  /** Is its reason from its start on, unless its end has one. */
  private @Nullable String warning;

  private boolean isStuck;

  ContainerLife(ContainerPlan plan) {
    this.plan = plan;
  }

  ContainerPlan plan() {
    return plan;
  }

  String name() {
    return plan.name();
  }

  boolean is(Phase other) {
    return phase == other;
  }

  Phase phase() {
    return phase;
  }

  void enter(Phase next) {
    phase = next;
  }

  boolean hasRun() {
    return start != null;
  }

  /** Whether it ended with an error before it ever ran. */
  boolean hasFailedToStart() {
    return start == null && exit != null;
  }

  /** Whether its program has ended before any signal, and would not have been restarted. */
  boolean hasEndedByItself() {
    return exit != null && exit.isOwn() && !restartsAfter(exit);
  }

  /** Whether it has run and exited, but perhaps not by itself. */
  boolean mayHaveBeenStopped() {
    return hasRun() && exit != null && !exit.isOwn();
  }

  private boolean restartsAfter(ContainerExit how) {
    return plan.restart().filter(policy -> policy.appliesTo(how)).isPresent();
  }

  void pulled() {
    if (phase == Phase.PULLING) { // The task may have stopped meanwhile.
      phase = Phase.WAITING;
    }
  }

  void warned(String text) {
    warning = text;
  }

  void started(ContainerStart facts) {
    phase = Phase.RUNNING;
    start = facts;
    exit = null;
    servers = new ServerHealth();
    health = Objects.requireNonNullElse(facts.observed().healthStatus(), HealthStatus.UNKNOWN);
  }

  void stuck() {
    isStuck = phase != Phase.ENDED;
  }

  /** Whether the containers that it depends on may stop. */
  boolean isOutOfTheWay() {
    return phase == Phase.ENDED || isStuck;
  }

  void checked(HealthStatus result) {
    health = result;
  }

  /** A server that is told to stop may refuse connections. */
  void probed(LifeEvent.Probed event) {
    if (phase == Phase.RUNNING && event.run().equals(start)) {
      servers.take(event);
    }
  }

  void exited(ContainerExit how) {
    servers.end();
    phase = restartsAfter(how) && phase == Phase.RUNNING ? Phase.EXITED : Phase.ENDED;
    exit = how;
    health = health == HealthStatus.HEALTHY ? HealthStatus.UNKNOWN : health;
  }

  /** Keeps the last exit code, if it was a restart that failed. */
  void failed(String reason, @Nullable MachineFault fault) {
    if (phase != Phase.ENDED) {
      phase = Phase.ENDED;
      exit = new ContainerExit(exit == null ? null : exit.code(), reason, 0, fault, false);
    }
  }

  /** A container that the machine has ended has neither completed nor succeeded. */
  boolean meets(Until condition) {
    Integer code =
        phase == Phase.ENDED && exit != null && exit.fault() == null ? exit.code() : null;
    return switch (condition) {
      case START -> hasRun();
      case HEALTHY -> phase == Phase.RUNNING && health == HealthStatus.HEALTHY;
      case COMPLETE -> code != null;
      case SUCCESS -> code != null && code == 0;
    };
  }

  /** Why it is useless to wait for {@code condition} any longer; empty: it is not. */
  Optional<String> obstacle(Until condition, long nowMillis) {
    if (meets(condition)) {
      return Optional.empty();
    }
    if (phase == Phase.ENDED) {
      Integer code = exit == null ? null : exit.code();
      String lost = hasRun() ? "has vanished" : "did not start";
      String ended = exit == null || exit.fault() == null ? "exited" : "was interrupted";
      return Optional.of(code == null ? lost : ended + " with code " + code);
    }
    OptionalLong deadline = deadlineMillis();
    if (deadline.isPresent()) {
      return Optional.of("exceeded its startTimeout of " + plan.startTimeoutMillis() / 1_000 + " s")
          .filter(_ -> nowMillis >= deadline.getAsLong());
    }
    boolean isLost =
        condition == Until.HEALTHY && phase == Phase.RUNNING && health == HealthStatus.UNHEALTHY;
    return isLost ? Optional.of("is unhealthy") : Optional.empty();
  }

  /** When others stop waiting for it. */
  OptionalLong deadlineMillis() {
    return start == null || plan.startTimeoutMillis() == 0
        ? OptionalLong.empty()
        : OptionalLong.of(start.atMillis() + plan.startTimeoutMillis());
  }

  /** A container counts as running while it is restarted. */
  TaskReport.OfContainer report() {
    TaskStatus alive = hasRun() ? TaskStatus.RUNNING : TaskStatus.PENDING;
    ContainerExit end = phase == Phase.ENDED ? exit : null;

    Observed seen = start == null ? Observed.NOTHING : start.observed();
    return new TaskReport.OfContainer(
        name(),
        phase == Phase.ENDED ? TaskStatus.STOPPED : alive,
        end == null ? null : end.code(),
        isStuck && end == null ? StuckTasks.REASON : reason(end),
        start == null ? List.of() : start.bindings(),
        new Observed(
            seen.runtimeId(), seen.imageDigest(), servers.with(health), seen.networkInterfaces()));
  }

  /** A reason can quote the task's own words, which must not pass for a mark. */
  private @Nullable String reason(@Nullable ContainerExit end) {
    String failure = end == null ? null : end.reason();
    String reason =
        failure == null && hasRun()
            ? new ContainerWarnings(warning, servers.notes()).reason()
            : failure;
    if (reason == null) {
      return null;
    }
    MachineFault fault = end == null ? null : end.fault();
    return fault == null ? MachineFault.unmarked(reason) : fault.mark(reason);
  }
}
