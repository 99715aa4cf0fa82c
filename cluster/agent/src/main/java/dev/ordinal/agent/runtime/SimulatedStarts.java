package dev.ordinal.agent.runtime;

import dev.ordinal.agent.life.ContainerStart;
import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.Container.Observed;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Makes up the ports and the health of the simulated containers of one machine. */
public final class SimulatedStarts {

  private static final int PORT_MIN = 32_768;
  private static final int PORTS = 28_000;
  private static final List<String> FAILING = List.of("false", "/bin/false", "exit 1");

  private final AtomicInteger ports = new AtomicInteger();

  /** Describes a container that starts at {@code millis} since 1970. */
  public ContainerStart start(
      PayloadMessage.OfTask task, PayloadMessage.OfContainer container, long millis) {
    List<NetworkBinding> asked = new ContainerSettings(task, container).ports();
    return new ContainerStart(millis, asked.stream().map(this::bind).toList(), Observed.NOTHING);
  }

  private NetworkBinding bind(NetworkBinding asked) {
    int port =
        asked.hostPort() == 0 ? PORT_MIN + ports.getAndIncrement() % PORTS : asked.hostPort();
    return new NetworkBinding("127.0.0.1", asked.containerPort(), port, asked.protocol());
  }

  /**
   * The result of its health check, which fails if the command is {@code false} or {@code exit 1}.
   * Empty: it has none.
   */
  public static Optional<HealthStatus> health(
      PayloadMessage.OfTask task, PayloadMessage.OfContainer container) {
    return new ContainerSettings(task, container)
        .probe()
        .map(probe ->
            FAILING.contains(probe.command().getLast())
                ? HealthStatus.UNHEALTHY
                : HealthStatus.HEALTHY);
  }
}
