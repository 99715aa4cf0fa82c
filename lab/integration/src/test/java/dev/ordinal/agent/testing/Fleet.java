package dev.ordinal.agent.testing;

import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.manager.testing.EcsClient;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Agents whose containers start at once and run until they are stopped. */
public final class Fleet implements AutoCloseable {
  private final String cluster;
  private final SimulatedFleet agents;

  /**
   * @param managers their ports
   */
  public Fleet(String cluster, List<Integer> managers) {
    this.cluster = cluster;
    this.agents =
        new SimulatedFleet(
            cluster,
            managers.stream().map(port -> URI.create("http://127.0.0.1:" + port)).toList(),
            ContainerLifetime.ENDLESS);
  }

  /** One more instance. */
  public void add(String type, String zone) {
    agents.add(type, zone);
  }

  public void awaitConnected(EcsClient ecs) {
    String connected = "{'cluster': '%s', 'filter': 'agentConnected == true'}".formatted(cluster);
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() ->
            ecs.call("ListContainerInstances", connected).path("containerInstanceArns").size()
                == agents.size());
  }

  @Override
  public void close() {
    agents.close();
  }
}
