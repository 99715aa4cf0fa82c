package dev.ordinal.cloud.testbed;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.local.Launcher;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.client.ManagerClient;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.Map;

/**
 * A cluster whose programs can be killed. Three replicas, two managers and two copies of each
 * shipped scheduler run as processes. The agents run in this JVM, and simulate their containers.
 */
public final class Testbed implements AutoCloseable {
  public static final String CLUSTER = "default";

  private final ProgramProcesses programs;
  private final OrdinalClient client;
  private final ClusterStore store;
  private final HttpClient http = HttpClient.newHttpClient();
  private final ManagerClient manager;
  private final SimulatedFleet fleet;

  private Testbed(ProgramProcesses programs, ContainerLifetime life) {
    this.programs = programs;
    this.client = OrdinalClient.connect(programs.store());
    this.store = new ClusterStore(client);
    this.manager = new ManagerClient(http, programs.managers().reversed());
    this.fleet = new SimulatedFleet(CLUSTER, programs.managers(), life);
  }

  /**
   * Starts the store and the managers.
   *
   * @param output the folder for the data and the output of all programs
   * @param instancesMax the limit of a cluster
   * @param life decides how long containers run
   */
  public static Testbed start(
      Launcher launcher, Path output, int instancesMax, ContainerLifetime life)
      throws IOException, InterruptedException {
    ProgramProcesses programs = new ProgramProcesses(launcher, output);
    try {
      programs.startManagers(2, instancesMax);
      return new Testbed(programs, life);
    } catch (IOException | RuntimeException failure) {
      programs.close();
      throw failure;
    }
  }

  /** Starts the schedulers, and waits until they are ready. */
  public void startSchedulers() throws IOException, InterruptedException {
    programs.startSchedulers();
  }

  public void createCluster() throws InterruptedException {
    manager.call("CreateCluster", Map.of("clusterName", CLUSTER));
  }

  /** Starts agents in three zones. It does not wait for them to join. */
  public void addInstances(int count) {
    for (int i = 0; i < count; i++) {
      fleet.add("t2.micro", "us-east-1" + "abc".charAt(i % 3));
    }
  }

  public ProgramProcesses programs() {
    return programs;
  }

  public ClusterStore store() {
    return store;
  }

  /** Returns a client that prefers the second manager. The agents prefer the first. */
  public ManagerClient manager() {
    return manager;
  }

  public SimulatedFleet fleet() {
    return fleet;
  }

  @Override
  public void close() {
    try (programs;
        client;
        store;
        fleet) {
      http.shutdownNow();
    }
  }
}
