package dev.ordinal.chaos.isolation;

import static dev.ordinal.chaos.isolation.Time.MILLISECOND;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.driver.DriverSettings;
import dev.ordinal.consensus.entry.Batch;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.health.Stall;
import dev.ordinal.server.health.StallDetector;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.world.Application;
import dev.ordinal.simulation.world.Gateway;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Replicas whose slots take time. The clients start when the first leader is elected. */
final class Store implements Application {
  /** That of the server's monitor of health. */
  private static final Duration SAMPLE_PERIOD = Duration.ofMillis(200);

  private final Scene scene;
  private final Chance chance;
  private final Checks checks;
  private final Ledger ledger;
  private final List<Replica> replicas = new ArrayList<>();
  private @Nullable Leader leader;

  Store(Scene scene, Chance chance, Checks checks) {
    this.scene = scene;
    this.chance = chance;
    this.checks = checks;
    this.ledger = new Ledger(scene);
  }

  /** No disk is ever replaced, so {@code number} is also that of its node. */
  @Override
  public State newState(int number) {
    replicas.add(new Replica(number));
    return replicas.getLast();
  }

  @Override
  public long writeTime(long bytes) {
    return Time.moments(bytes * Hardware.BYTE_SCALE * scene.hardware().byteNanos());
  }

  @Override
  public long catchUpBytesMax(long usual) {
    return DriverSettings.DEFAULT.catchUpBytesMax() / Hardware.BYTE_SCALE;
  }

  @Override
  public boolean isContent() {
    return ledger.isSettled();
  }

  @Override
  public void start(Gateway gateway) {
    Time time = new Time(gateway);
    gateway.nodes().stream()
        .filter(gateway::leads)
        .findFirst()
        .ifPresentOrElse(
            node -> startClients(new Leader(node, time, ledger, chance.generator())),
            () -> time.after(10 * MILLISECOND, () -> start(gateway)));
  }

  private void startClients(Leader elected) {
    leader = elected;
    checks.start(elected.time());
    replicas.forEach(replica -> replica.watch(new StallDetector(replica.sample(), Duration.ZERO)));
    long connections = 0;
    long small = Shape.SMALL.work().nanos() * scene.hardware().slowdown();
    Sender probe = new Sender(chance.oneIn(2) ? "0" : "probe", ++connections);
    new Probe(probe, small, elected, checks::probeWaited).start();
    new Probe(Sender.STORE, small, elected, checks::urgentWaited).start();
    for (Habit habit : scene.habits()) {
      for (int i = 0; i < habit.connections(); i++) {
        Sender sender = new Sender(habit.identity(), ++connections);
        Neighbour neighbour = new Neighbour(habit, sender, chance.split(), elected, checks);
        elected.time().after(chance.between(0, 500) * MILLISECOND, neighbour::start);
      }
    }
  }

  private Leader leader() {
    return Objects.requireNonNull(leader, "only the first leader proposes");
  }

  private final class Replica implements State {
    private final int node;

    /** The time for the slot that is being applied; 0 while it is idle. */
    private long working;

    Replica(int node) {
      this.node = node;
    }

    @Override
    public void decided(List<Long> tickets) {
      if (!tickets.isEmpty()) {
        leader().decided(tickets);
      }
    }

    @Override
    public long begin(LoggedEntry logged) {
      if (logged.entry().kind() != Entry.Kind.BATCH) {
        return 1;
      }
      List<Long> tickets =
          Batch.decode(logged.entry().payload()).stream().map(Leader::ticketOf).distinct().toList();
      int percent =
          node == leader().node() ? 100 : scene.hardware().followerPercents().get(node - 1);
      working = Math.max(1, ledger.costOf(tickets) * percent / 100);
      return Time.moments(working);
    }

    @Override
    public long apply(LoggedEntry logged, List<Long> tickets) {
      if (!tickets.isEmpty()) {
        leader().applied(tickets, working);
      }
      working = 0;
      return 0;
    }

    /** Does what the server's monitor of health does. */
    void watch(StallDetector detector) {
      Time time = leader().time();
      time.after(
          SAMPLE_PERIOD.toNanos(),
          () -> {
            StallDetector.Sample sample = sample();
            if (sample.leads() != (node == leader().node())) {
              throw new Violation(
                  Checks.NO_ELECTION, "node %d has changed its role".formatted(node));
            }
            Stall stall = detector.next(sample, SAMPLE_PERIOD).stall();
            if (stall != null && (sample.leads() || scene.hardware().keepsUp(node))) {
              throw new Violation(Checks.NO_STALL, "node %d reports %s".formatted(node, stall));
            }
            if (detector.isApplying()) {
              time.gateway().noteApplying(node);
            }
            watch(detector);
          });
    }

    StallDetector.Sample sample() {
      ReplicaView view = leader().time().gateway().view(node);
      return new StallDetector.Sample(
          view.role() == ReplicaView.Role.LEADER,
          view.leader(),
          view.length(),
          Math.max(view.decided(), view.heard()),
          view.applied(),
          Map.of(),
          working > 0 ? Set.of(StallDetector.APPLY) : Set.of());
    }
  }
}
