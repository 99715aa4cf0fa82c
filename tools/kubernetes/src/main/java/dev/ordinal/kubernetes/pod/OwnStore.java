package dev.ordinal.kubernetes.pod;

import dev.ordinal.kubernetes.pod.seats.Occupant;
import dev.ordinal.kubernetes.pod.seats.Occupant.Assignment;
import dev.ordinal.kubernetes.pod.seats.Occupant.Condition;
import dev.ordinal.kubernetes.pod.seats.Occupant.Step;
import dev.ordinal.kubernetes.pod.seats.Seating;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the steps of an {@link Occupant}, and says whether this pod may admit. The replica
 * has a thread of its own, so that a slow start does not cost the pod its seat.
 */
final class OwnStore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OwnStore.class);

  /** A term outlasts one request that times out. */
  private static final Duration ROUND = Duration.ofSeconds(2);

  private static final Duration POLL = Duration.ofMillis(250);

  private final SharedSeating seating;
  private final Occupant occupant;
  private final PodReplica replica;
  private final Chore rounds = new Chore("keep its seat in the store", ROUND, this::round);
  private final Chore upkeep = new Chore("run its replica", POLL, this::tendReplica);
  private Runnable replaced = () -> {};
  private Optional<String> objection = Optional.empty();
  private volatile Optional<Assignment> wanted = Optional.empty();
  private volatile Actual actual = new Actual(Optional.empty(), Condition.FAILED);
  private volatile Permit permit = new Permit.Denied("it is starting");

  private record Actual(Optional<Assignment> assignment, Condition condition) {}

  private sealed interface Permit {
    /** It holds only for the replica that the pod had when it wrote its vote. */
    record Granted(Optional<Assignment> assignment, long untilNanos) implements Permit {}

    record Denied(String reason) implements Permit {}
  }

  OwnStore(SharedSeating seating, Occupant occupant, PodReplica replica) {
    this.seating = seating;
    this.occupant = occupant;
    this.replica = replica;
  }

  /** Calls {@code onReplaced} for each new replica, before anything may be admitted with it. */
  void start(Runnable onReplaced) {
    replaced = onReplaced;
    upkeep.start();
    rounds.start();
  }

  /** Why this pod must not admit at this moment, if there is a reason. Never blocks. */
  Optional<String> problem() {
    return switch (permit) {
      case Permit.Granted(_, long until) when until - System.nanoTime() <= 0 ->
          rounds.failure().or(() -> Optional.of("it has not renewed its seat in time"));
      case Permit.Granted(var assignment, _) ->
          assignment.equals(actual.assignment())
              ? Optional.empty()
              : Optional.of("its replica is starting");
      case Permit.Denied(String reason) -> rounds.failure().or(() -> Optional.of(reason));
    };
  }

  private void round() {
    long began = System.nanoTime();
    try {
      seating.update(this::step);
    } catch (KubernetesClientException e) {
      occupant.lostContact();
      throw e;
    }
    if (objection.isEmpty()) {
      permit = new Permit.Granted(wanted, began + Occupant.TERM.toNanos());
    }
  }

  private Seating step(Seating read) {
    Actual now = actual;
    Condition condition = now.assignment().equals(wanted) ? now.condition() : Condition.UNSOUND;
    Step step = occupant.next(read, condition, System.nanoTime());
    if (!step.problem().equals(objection)) {
      LOG.info(step.problem().orElse("its replica is a voter"));
    }
    if (condition == Condition.UNSOUND && isReplaced(step)) {
      LOG.warn("its replica has no leader; the pods must reach each other on ports 7001 and 7101");
    }
    objection = step.problem();
    if (objection.isPresent() || !step.replica().equals(wanted)) {
      permit = new Permit.Denied(objection.orElse("its replica is starting"));
    }
    wanted = step.replica();
    return step.write();
  }

  /** Whether an empty replica replaces the present one, in the same store. */
  private boolean isReplaced(Step step) {
    return !step.replica().equals(wanted)
        && step.replica().map(Assignment::epoch).equals(wanted.map(Assignment::epoch));
  }

  /** Starts each assignment only once: a founder must not begin again without its votes. */
  private void tendReplica() {
    Optional<Assignment> next = wanted;
    try {
      if (!next.equals(actual.assignment())) {
        replica.stop();
        next.ifPresent(this::run);
      }
    } finally {
      actual = new Actual(next, replica.condition());
    }
  }

  private void run(Assignment next) {
    LOG.info(
        "{} the store {} as node {}",
        next.founds() ? "founding" : "joining",
        next.epoch(),
        next.node());
    try {
      replica.start(next);
    } finally {
      replaced.run();
    }
  }

  /** Hands over the leadership, and frees the seat for the next pod. */
  @Override
  public void close() {
    rounds.close();
    permit = new Permit.Denied("it is stopping");
    upkeep.close();
    replica.stop();
    try {
      seating.update(occupant::leaving);
    } catch (KubernetesClientException | IllegalStateException e) {
      LOG.info("its seat will expire, since it cannot be freed: {}", e.getMessage());
    }
  }
}
