package dev.ordinal.agent.runtime;

import dev.ordinal.manager.model.Container.NetworkBinding;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The ports of one task that runs as processes. The system considers a port free until the
 * container listens on it, and would offer it again. Another program can still take it first.
 */
final class HostPorts {
  private static final int TRIED_MAX = 100;

  /** All agents in this process share this set, as they share the machine's network. */
  private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

  private final List<Integer> own = new ArrayList<>();

  NetworkBinding bind(NetworkBinding asked) throws IOException {
    int port = asked.hostPort() == 0 ? take() : asked.hostPort();
    return new NetworkBinding("127.0.0.1", asked.containerPort(), port, asked.protocol());
  }

  private int take() throws IOException {
    for (int tried = 0; tried < TRIED_MAX; tried++) {
      try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        if (GIVEN.add(probe.getLocalPort())) {
          own.add(probe.getLocalPort());
          return probe.getLocalPort();
        }
      }
    }
    throw new BindException("running tasks have %d ports already".formatted(GIVEN.size()));
  }

  /** Call it once, when the task has ended. */
  void release() {
    own.forEach(GIVEN::remove);
  }
}
