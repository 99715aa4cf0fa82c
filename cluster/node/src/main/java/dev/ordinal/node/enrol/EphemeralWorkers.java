package dev.ordinal.node.enrol;

import dev.ordinal.client.ReadView;
import dev.ordinal.manager.attempt.Absences;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.Machines;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the ephemeral workers whose agents stay away. Every server does so. For one thread. */
final class EphemeralWorkers {
  private static final Logger AUDIT = LoggerFactory.getLogger("ordinal.audit");
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /**
   * After a longer gap, the agents may have been away only because this server or the store was.
   */
  private static final Duration GAP_MAX = Duration.ofSeconds(20);

  /** After a restore, workers stay away until the operator has told them the new address. */
  private static final Duration RESTORE_GRACE = Duration.ofHours(1);

  private final ServerAccess server;
  private final ClusterStore store;
  private final Supplier<Optional<ReadView>> machines;
  private Absences absences = new Absences();
  private long reviewedMillis = elapsedMillis();

  EphemeralWorkers(ServerAccess server, ClusterStore store, Supplier<Optional<ReadView>> machines) {
    this.server = server;
    this.store = store;
    this.machines = machines;
  }

  /** Returns the pause before the next call. */
  Duration review() throws InterruptedException {
    List<Machine> workers =
        machines.get().map(Machines::all).orElse(List.of()).stream()
            .filter(each -> each.ephemeral().isPresent())
            .toList();
    if (workers.isEmpty() || isInGrace(server.folder(), server.history(), Instant.now())) {
      return PAUSE;
    }
    Catalog seen = store.current();
    long now = elapsedMillis();
    if (now - reviewedMillis > GAP_MAX.toMillis()) {
      absences = new Absences();
    }
    absences.observe(
        workers.stream()
            .filter(each -> isAway(seen, each))
            .map(Machine::id)
            .collect(Collectors.toSet()),
        now);
    for (Machine worker : workers) {
      if (absences.isLost(worker.id(), worker.ephemeral().orElseThrow().toMillis(), now)
          && mayGo(store.current(), worker)) {
        new Removal(server, worker).ofAbsent();
        AUDIT
            .atInfo()
            .addKeyValue("machine", worker.name())
            .log("removed an ephemeral worker that is gone");
      }
    }
    reviewedMillis = elapsedMillis();
    return PAUSE;
  }

  static boolean isInGrace(NodeFolder folder, UUID history, Instant now) {
    return folder
        .restoredAt(history)
        .filter(at -> now.isBefore(at.plus(RESTORE_GRACE)))
        .isPresent();
  }

  private static boolean isAway(Catalog seen, Machine worker) {
    return Instances.of(seen, worker).filter(Instances.Instance::connected).isEmpty();
  }

  private static boolean mayGo(Catalog seen, Machine worker) {
    return isAway(seen, worker)
        && Instances.of(seen, worker).stream()
            .noneMatch(instance -> mustStay(seen, instance.cluster(), instance.id()));
  }

  /**
   * The data of a service stays until it is released. A task with a lost-after must never run
   * twice, so it stays until managers give it up.
   */
  static boolean mustStay(Catalog seen, String cluster, String instance) {
    return VolumeHomes.instances(seen, cluster).contains(instance)
        || seen.tasksOn(cluster, instance).stream()
            .anyMatch(task -> Overruns.patienceMillis(task.value()) != Overruns.NEVER);
  }

  private static long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
