package dev.ordinal.services;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.manager.model.Target;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks in the background whether tasks accept connections on their ports. */
final class PortCheck implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PortCheck.class);
  private static final int PATIENCE_MILLIS = 1_000;

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Set<Target> asked = ConcurrentHashMap.newKeySet();
  private final Cache<Target, Boolean> answering =
      Caffeine.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).build();

  /** Returns the targets known to accept connections, and starts checks of the others. */
  List<Target> answering(List<Target> targets) {
    return targets.stream().filter(this::answers).toList();
  }

  private boolean answers(Target target) {
    boolean isKnown = answering.getIfPresent(target) != null;
    if (!isKnown && asked.add(target)) {
      threads.execute(() -> ask(target));
    }
    return isKnown;
  }

  private void ask(Target target) {
    try (Socket socket = new Socket()) {
      InetAddress address = InetAddress.ofLiteral(target.address());
      socket.connect(new InetSocketAddress(address, target.port()), PATIENCE_MILLIS);
      answering.put(target, true);
    } catch (IOException | IllegalArgumentException silent) {
      LOG.atDebug()
          .addKeyValue("target", target)
          .setCause(silent)
          .log("a target does not accept connections yet");
    } finally {
      asked.remove(target);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
