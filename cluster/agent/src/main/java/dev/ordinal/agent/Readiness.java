package dev.ordinal.agent;

import dev.ordinal.manager.protocol.Admission;
import dev.ordinal.manager.protocol.Heartbeat;
import java.util.Optional;

/** Follows whether the managers can send tasks to an agent. Thread-safe. */
final class Readiness {
  private static final String UNCONNECTED =
      "the agent is connected to no manager; check that the servers run, and that the firewall"
          + " lets it reach the ECS API";
  private static final String UNCONFIRMED =
      "the store does not list the agent as connected; check that most servers run";
  private static final String TAKEN = "another agent is connected as this instance";
  static final String DEREGISTERED =
      "this instance was deregistered; restart the agent or its node to register it anew";

  /** Why there is no connection; empty: there is one. */
  private Optional<String> disconnection = Optional.of(UNCONNECTED);

  /** The last one of this connection. */
  private Optional<Heartbeat> heartbeat = Optional.empty();

  /** Managers of early releases confirm no connection. */
  private boolean expectsConfirmation;

  synchronized void connected() {
    disconnection = Optional.empty();
  }

  synchronized void heard(Heartbeat last) {
    heartbeat = Optional.of(last);
    expectsConfirmation |= last.ordinalConfirmedMillis() != null;
  }

  /** There is no connection, and this was last known of the instance. */
  synchronized void disconnected(Admission.Standing standing) {
    heartbeat = Optional.empty();
    disconnection =
        Optional.of(
            switch (standing) {
              case ADMITTED, UNKNOWN -> UNCONNECTED;
              case TAKEN -> TAKEN;
              case DEREGISTERED -> DEREGISTERED;
            });
  }

  /** A manager does not accept the agent's key, clock or rights. A connection stays open. */
  synchronized void refused(String why) {
    disconnection = disconnection.map(_ -> "the manager refuses this agent: " + why);
  }

  /** An impaired instance is not confirmed either, so its impairment comes first. */
  synchronized Optional<String> problem(Optional<String> impairment) {
    if (impairment.isPresent()) {
      return Optional.of("this instance is impaired: " + impairment.get());
    }
    boolean isConfirmed =
        heartbeat
            .filter(last -> !expectsConfirmation || last.ordinalConfirmedMillis() != null)
            .isPresent();
    return disconnection.or(() -> isConfirmed ? Optional.empty() : Optional.of(UNCONFIRMED));
  }

  synchronized Optional<String> exclusion() {
    return heartbeat.map(Heartbeat::ordinalExclusion);
  }
}
