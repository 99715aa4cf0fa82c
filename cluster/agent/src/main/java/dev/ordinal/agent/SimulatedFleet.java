package dev.ordinal.agent;

import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.agent.runtime.SimulatedRuntime;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Attribute;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Many instances in one process, with simulated containers. */
public final class SimulatedFleet implements AutoCloseable {
  /** The CPU units of each instance. */
  public static final int CPU = 1_024;

  /** The memory of each instance in MiB. */
  public static final int MEMORY = 1_000;

  private final HttpClient http = HttpTls.client();
  private final String cluster;
  private final ManagerClient manager;
  private final ContainerLifetime life;

  private final List<Place> places = new ArrayList<>();

  /** The latest agent of each place. */
  private final List<Agent> agents = new ArrayList<>();

  public SimulatedFleet(String cluster, List<URI> managers, ContainerLifetime life) {
    this.cluster = cluster;
    this.manager = new ManagerClient(http, managers);
    this.life = life;
  }

  /** Adds an instance. */
  public void add(String type, String zone) {
    List<Attribute> attributes =
        List.of(
            Attribute.of("ecs.instance-type", type), Attribute.of("ecs.availability-zone", zone));
    Agent.Machine machine = new Agent.Machine(cluster, CPU, MEMORY, attributes);
    places.add(new Place(machine, new SimulatedRuntime(life), new Identity(Optional.empty())));
    agents.add(places.getLast().agent(manager));
    agents.getLast().start();
  }

  /** A machine, which can have several agents one after the other. */
  private record Place(Agent.Machine machine, SimulatedRuntime runtime, Identity identity) {
    Agent agent(ManagerClient manager) {
      return new Agent(manager, machine, runtime, identity);
    }
  }

  /** The ARN of an instance, by number from 0. It must have been registered. */
  public String instance(int index) {
    return places.get(index).identity().read().orElseThrow();
  }

  /** Stops the agent of an instance and its tasks. */
  public void stop(int index) {
    agents.get(index).close();
  }

  /**
   * Starts a new agent on the machine. It is the same instance, or a new one if that was
   * deregistered.
   */
  public void start(int index) {
    agents.set(index, places.get(index).agent(manager));
    agents.get(index).start();
  }

  public int size() {
    return agents.size();
  }

  @Override
  public void close() {
    agents.forEach(Agent::close);
    http.shutdownNow();
  }
}
