package dev.ordinal.services;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.services.plan.TargetPlan.Candidate;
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
  private static final int TIMEOUT_MILLIS = 1_000;

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Set<Probe> running = ConcurrentHashMap.newKeySet();
  private final Cache<Probe, Result> results =
      Caffeine.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).build();

  /** What is known about the ports of a task. */
  enum Result {
    ACCEPTS,
    REFUSES,
    UNKNOWN
  }

  private record Probe(String task, String address, List<Integer> ports) {}

  /** Returns the last result, and starts another check unless that was a success. */
  Result check(Candidate candidate) {
    if (candidate.checked().isEmpty()) {
      return Result.ACCEPTS;
    }
    Probe probe =
        new Probe(candidate.target().task(), candidate.target().address(), candidate.checked());
    Result last = results.getIfPresent(probe);
    if (last != Result.ACCEPTS && running.add(probe)) {
      threads.execute(() -> run(probe));
    }
    return last == null ? Result.UNKNOWN : last;
  }

  private void run(Probe probe) {
    try {
      boolean accepts = probe.ports().stream().allMatch(port -> accepts(probe, port));
      results.put(probe, accepts ? Result.ACCEPTS : Result.REFUSES);
    } finally {
      running.remove(probe);
    }
  }

  private static boolean accepts(Probe probe, int port) {
    try (Socket socket = new Socket()) {
      InetAddress address = InetAddress.ofLiteral(probe.address());
      socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
      return true;
    } catch (IOException | IllegalArgumentException refused) {
      LOG.atDebug()
          .addKeyValue("target", probe)
          .setCause(refused)
          .log("a target does not accept connections yet");
      return false;
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
