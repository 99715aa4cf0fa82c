package dev.ordinal.local;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.ReplicaStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Finds the leader of a store by asking its replicas. */
public final class Leaders {
  private static final long LOOK_MILLIS = 20;

  private Leaders() {}

  /**
   * The replicas that claim to lead: none during an election, two while a deposed leader has not
   * noticed. Replicas that do not answer are omitted.
   */
  public static List<ReplicaStatus> present(OrdinalClient client) {
    List<ReplicaStatus> leaders = new ArrayList<>();
    for (String address : client.addresses()) {
      try {
        ReplicaStatus status = client.admin().status(address);
        if (status.role() == ReplicaStatus.Role.LEADER) {
          leaders.add(status);
        }
      } catch (OrdinalException silent) {
        // It is dead or starts: ask the next.
      }
    }
    return leaders;
  }

  /**
   * Waits until one says that it leads, and names its node.
   *
   * @throws IllegalStateException if none does within {@code patience}
   */
  public static int await(OrdinalClient client, Duration patience) throws InterruptedException {
    long until = System.nanoTime() + patience.toNanos();
    while (System.nanoTime() - until < 0) {
      List<ReplicaStatus> leaders = present(client);
      if (!leaders.isEmpty()) {
        return leaders.getFirst().node();
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
    throw new StoreNotReady("no replica leads for " + patience);
  }

  /**
   * Waits until every replica knows a leader. Until then, a new store may not survive the loss of a
   * replica.
   *
   * @throws IllegalStateException if one does not within {@code timeout}
   */
  public static void awaitFollowers(OrdinalClient client, Duration timeout)
      throws InterruptedException {
    long until = System.nanoTime() + timeout.toNanos();
    for (String address : client.addresses()) {
      while (!knowsLeader(client, address)) {
        if (System.nanoTime() - until > 0) {
          throw new StoreNotReady(
              "%s knows no leader after %d s".formatted(address, timeout.toSeconds()));
        }
        TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
      }
    }
  }

  private static boolean knowsLeader(OrdinalClient client, String address) {
    try {
      return client.admin().status(address).leader() != 0;
    } catch (OrdinalException starting) {
      return false;
    }
  }
}
