package dev.ordinal.node.enrol;

import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.server.data.StoreLineage;
import dev.ordinal.server.data.Succession;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Notices that the cluster was recovered without this server. It asks all other servers, because
 * those that were lost with this one can form a majority, and know of no recovery.
 */
final class SuccessorWatch implements AutoCloseable {
  private final NodeFolder folder;
  private final NodeSettings settings;
  private final UUID history;
  private final JoinClient client;
  private final Consumer<String> onReplaced;
  private final CompletableFuture<Boolean> asked = new CompletableFuture<>();
  private final Routine routine = new Routine("ask for the histories of the servers", this::askAll);

  /** Starts to ask. {@code onReplaced} gets a sentence for the user. */
  SuccessorWatch(NodeFolder folder, JoinClient client, Consumer<String> onReplaced) {
    this.folder = folder;
    this.settings = folder.settings();
    this.history = StoreLineage.of(folder.replica()).history();
    this.client = client;
    this.onReplaced = onReplaced;
    routine.start();
  }

  /** Completes when each server has answered once, or failed to. */
  CompletableFuture<Boolean> asked() {
    return asked;
  }

  private Duration askAll() {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      folder.servers().stream()
          .filter(each -> !each.equals(settings.endpoints()))
          .forEach(each -> threads.execute(() -> ask(each)));
    }
    asked.complete(true);
    return Enrolment.PAUSE;
  }

  private void ask(Endpoints other) {
    try {
      if (client.history(other).filter(its -> Succession.replaces(its, history)).isPresent()) {
        onReplaced.accept(replaced(other.host(), settings));
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  static String replaced(String host, NodeSettings former) {
    return "the cluster was recovered at %s, so %s".formatted(host, Enrolment.removed(former));
  }

  @Override
  public void close() {
    routine.close();
  }
}
