package dev.ordinal.services;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.common.Host;
import dev.ordinal.services.plan.TargetPlan.Candidate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks in the background whether tasks accept connections on their ports. */
final class PortCheck implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PortCheck.class);
  private static final int TIMEOUT_MILLIS = 1_000;

  private final Host host;
  private final BiPredicate<String, Integer> isOpen;
  private final Set<Probe> running = ConcurrentHashMap.newKeySet();
  private final Cache<Probe, Result> results;
  private volatile boolean isClosed;

  /** {@code isOpen} tries an address and a port, and may block. */
  PortCheck(Host host, BiPredicate<String, Integer> isOpen) {
    this.host = host;
    this.isOpen = isOpen;
    this.results =
        Caffeine.newBuilder()
            .ticker(host::nanoTime)
            .executor(Runnable::run)
            .expireAfterWrite(Duration.ofMinutes(1))
            .build();
  }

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
      host.start("port-check", Thread.ofVirtual().factory(), () -> run(probe));
    }
    return last == null ? Result.UNKNOWN : last;
  }

  private void run(Probe probe) {
    try {
      boolean accepts =
          probe.ports().stream().allMatch(port -> !isClosed && isOpen.test(probe.address(), port));
      results.put(probe, accepts ? Result.ACCEPTS : Result.REFUSES);
    } finally {
      running.remove(probe);
    }
  }

  static boolean connects(String address, int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.ofLiteral(address), port), TIMEOUT_MILLIS);
      return true;
    } catch (IOException | IllegalArgumentException refused) {
      LOG.atDebug()
          .addKeyValue("target", address + ":" + port)
          .setCause(refused)
          .log("a target does not accept connections yet");
      return false;
    }
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
