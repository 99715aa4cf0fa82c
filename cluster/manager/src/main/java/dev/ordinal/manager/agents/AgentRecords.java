package dev.ordinal.manager.agents;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.InstanceCondition;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.manager.protocol.Admission;
import dev.ordinal.manager.protocol.AgentStatus;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the store says about one connection of an agent. The instance counts as connected only while
 * it can run tasks. So schedulers of all releases treat an impaired instance as a lost one.
 */
final class AgentRecords {
  private static final Logger LOG = LoggerFactory.getLogger(AgentRecords.class);

  /** Stands before the incarnation in the name of a connection. */
  private static final char SEPARATOR = '@';

  private final ClusterStore store;
  private final Presence presence;
  private final AgentSession.Name name;
  private final String connection;
  private boolean isAnnounced;
  private boolean lackedLease;

  /**
   * @param connection a unique name
   * @param incarnation see {@code AgentPaths.INCARNATION}
   */
  AgentRecords(
      ClusterStore store,
      Presence presence,
      AgentSession.Name name,
      String connection,
      Optional<String> incarnation) {
    this.store = store;
    this.presence = presence;
    this.name = name;
    this.connection = connection + incarnation.map(id -> SEPARATOR + id).orElse("");
  }

  AgentSession.Name name() {
    return name;
  }

  /** Whether the agent sends its status, and understands an {@link Admission}. */
  boolean hasIncarnation() {
    return !incarnation(connection).isEmpty();
  }

  private static String incarnation(String connection) {
    int start = connection.indexOf(SEPARATOR);
    return start < 0 ? "" : connection.substring(start + 1);
  }

  /** Whether the connections are known to come from two agents. */
  boolean isRivalOf(AgentRecords other) {
    return isRival(other.connection);
  }

  private boolean isRival(String other) {
    return hasIncarnation()
        && !incarnation(other).isEmpty()
        && !incarnation(other).equals(incarnation(connection));
  }

  /** A refusal stops tasks, so it never rests on the local copy. */
  Admission.Standing standing() {
    return !hasIncarnation() || standing(store.latest()) == Admission.Standing.ADMITTED
        ? Admission.Standing.ADMITTED
        : standing(store.current());
  }

  private Admission.Standing standing(Catalog seen) {
    Optional<ContainerInstance> instance = seen.instance(name.cluster(), name.instance());
    if (instance.isEmpty()) {
      return Admission.Standing.UNKNOWN;
    }
    if (!instance.get().isRegistered()) {
      return Admission.Standing.DEREGISTERED;
    }
    return seen.connection(name.cluster(), name.instance()).filter(this::isRival).isPresent()
        ? Admission.Standing.TAKEN
        : Admission.Standing.ADMITTED;
  }

  /** Stores what the agent says, and returns the ARNs of the tasks that it must stop. */
  List<String> store(AgentStatus status) {
    // Before the instance counts as connected, so that no scheduler sees a broken GPU as free.
    GpuQuarantines.store(store, name, status.gpuFaults());
    if (status.impairment() == null && !isAnnounced) {
      isAnnounced = true;
      presence.connected(name.cluster(), name.instance(), connection);
    } else if (status.impairment() != null) {
      withdraw();
    }
    Moment now = new Moment(store.host().clock().millis());
    TaskInventory local = TaskInventory.of(status, name, store.latest(), now);
    TaskInventory tasks =
        local.isEmpty() ? local : TaskInventory.of(status, name, store.current(), now);
    if (changed(store.latest(), status, tasks).isPresent()) {
      try {
        store.update(draft ->
            changed(draft, status, tasks)
                .ifPresent(next -> draft.put(name.cluster(), name.instance(), next)));
      } catch (EcsException refused) {
        LOG.atWarn()
            .addKeyValue("instance", name.instance())
            .addKeyValue("cause", refused.getMessage())
            .log("the condition of an instance was not stored; its agent will send it again");
      }
    }
    return tasks.disowned();
  }

  /** The instance with its new condition; empty: it has that already. */
  private Optional<ContainerInstance> changed(
      Catalog seen, AgentStatus status, TaskInventory tasks) {
    return seen.registered(name.cluster(), name.instance())
        .flatMap(present -> {
          InstanceCondition next =
              present.condition().after(status.impairment(), tasks.unknown(), status.defects());
          return next.equals(present.condition())
              ? Optional.empty()
              : Optional.of(present.withCondition(next));
        });
  }

  /**
   * Announces the connection again if the store has lost it. Call it at each heartbeat.
   *
   * @return false if this manager had no lease at two calls in a row
   */
  boolean renew() {
    boolean lackedBefore = lackedLease;
    lackedLease = isAnnounced && !presence.isHeld(name.cluster(), name.instance());
    if (isAnnounced
        && !lackedLease
        && !store.latest().isConnected(name.cluster(), name.instance())) {
      // The end of an older connection may have removed it.
      presence.connected(name.cluster(), name.instance(), connection);
    }
    return !(lackedLease && lackedBefore);
  }

  /**
   * Whether {@code seen} has the instance as connected by this connection, and that is still so.
   */
  boolean isConfirmed(Catalog seen) {
    return isAnnounced
        && presence.isHeld(name.cluster(), name.instance())
        && seen.connection(name.cluster(), name.instance()).filter(connection::equals).isPresent();
  }

  /** Why the instance gets no new tasks although it works. */
  Optional<String> exclusion(Catalog seen) {
    return seen.registered(name.cluster(), name.instance()).flatMap(AgentRecords::exclusion);
  }

  private static Optional<String> exclusion(ContainerInstance instance) {
    if (instance.status() == ContainerInstance.Status.DRAINING) {
      return Optional.of("draining");
    }
    return instance.quarantines().stream().anyMatch(Quarantine::excludesInstance)
        ? Optional.of("in quarantine")
        : Optional.empty();
  }

  void withdraw() {
    if (isAnnounced) {
      isAnnounced = false;
      presence.gone(name.cluster(), name.instance(), connection);
    }
  }
}
