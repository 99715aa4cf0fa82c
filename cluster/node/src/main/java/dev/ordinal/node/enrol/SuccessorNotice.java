package dev.ordinal.node.enrol;

import dev.ordinal.client.ReadView;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.registry.Tombstone;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Tells the servers that a recovery or a restore has removed. After a restore they cannot ask,
 * because they do not know the new address.
 */
final class SuccessorNotice {
  /** Their addresses go to other machines in time. */
  private static final Duration TOLD_FOR = Duration.ofDays(30);

  private final ServerAccess server;
  private final JoinClient client;
  private final Set<Endpoints> told = ConcurrentHashMap.newKeySet();

  SuccessorNotice(ServerAccess server, JoinClient client) {
    this.server = server;
    this.client = client;
  }

  void tellAll(ReadView view) {
    List<Endpoints> former = Tombstone.lastServers(view, Instant.now().minus(TOLD_FOR));
    told.retainAll(former);
    String host = server.settings().endpoints().host();
    Messages.Successor news =
        new Messages.Successor(
            server.history(), host, server.key().vouchFor(server.history(), host));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      former.stream()
          .filter(each -> !told.contains(each))
          .forEach(each -> threads.execute(() -> tell(each, news)));
    }
  }

  private void tell(Endpoints former, Messages.Successor news) {
    try {
      if (client.tell(former, news)) {
        told.add(former);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }
}
