package dev.ordinal.agent.runtime;

import dev.ordinal.manager.model.Container.NetworkBinding;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /**
   * The ports of one start of a container.
   *
   * @param held one of them that another program listened on before
   */
  record Given(List<NetworkBinding> bindings, Optional<Integer> held) {}

  /** Call it before the start. A process that never listens can run although its port is held. */
  Given check(List<NetworkBinding> bindings) {
    return new Given(
        bindings,
        bindings.stream()
            .filter(each -> each.protocol().equals("tcp") && !own.contains(each.hostPort()))
            .map(NetworkBinding::hostPort)
            .filter(HostPorts::isHeld)
            .findFirst());
  }

  private static boolean isHeld(int port) {
    try {
      new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
      return false;
    } catch (IOException refused) {
      // A port that needs privilege throws the same class.
      return String.valueOf(refused.getMessage()).contains("in use");
    }
  }

  /** Gives all protocols of a container's port one host port, as the process is told only one. */
  List<NetworkBinding> bind(List<NetworkBinding> asked) throws IOException {
    Map<Integer, Integer> hostPorts = new HashMap<>();
    asked.stream()
        .filter(each -> each.hostPort() != 0)
        .forEach(each -> hostPorts.put(each.containerPort(), each.hostPort()));
    List<NetworkBinding> bound = new ArrayList<>();
    for (NetworkBinding each : asked) {
      int port =
          each.hostPort() == 0 ? hostPorts.getOrDefault(each.containerPort(), 0) : each.hostPort();
      if (port == 0) {
        port = take();
        hostPorts.put(each.containerPort(), port);
      }
      bound.add(new NetworkBinding("127.0.0.1", each.containerPort(), port, each.protocol()));
    }
    return bound;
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
