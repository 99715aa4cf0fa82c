package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.stream.Stream;

/**
 * Publishes which agents are connected to this manager. The records are attached to leases, so they
 * disappear if this process ends.
 */
@Internal
public final class Presence implements AutoCloseable {
  /** A lease holds 4,096 keys; this is enough for more agents than a manager has memory for. */
  private static final int LEASES = 16;

  private final List<LeasedRecords> leases;

  public Presence(OrdinalClient client) {
    this.leases = Stream.generate(() -> new LeasedRecords(client)).limit(LEASES).toList();
  }

  /** The agent is connected by {@code connection}, which replaces earlier ones. */
  public void connected(String cluster, String instance, String connection) {
    Key agent = Keys.AGENTS.key(cluster, instance);
    lease(agent).enter(agent, Value.of(connection));
  }

  /** {@code connection} has ended. A newer one, here or at another manager, stays. */
  public void gone(String cluster, String instance, String connection) {
    Key agent = Keys.AGENTS.key(cluster, instance);
    lease(agent).leave(agent, Value.of(connection));
  }

  /** Whether the lease for this agent's record is certain to be alive. */
  public boolean isHeld(String cluster, String instance) {
    return lease(Keys.AGENTS.key(cluster, instance)).isHeld();
  }

  /** Tells other managers how to reach this one. */
  public void publish(ManagerRow manager) {
    Key key = Keys.MANAGERS.key(manager.id());
    lease(key).enter(key, Documents.write(manager));
  }

  private LeasedRecords lease(Key key) {
    return leases.get(Math.floorMod(key.hashCode(), LEASES));
  }

  @Override
  public void close() {
    leases.forEach(LeasedRecords::close);
  }
}
