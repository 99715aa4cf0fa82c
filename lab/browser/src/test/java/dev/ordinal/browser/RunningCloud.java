package dev.ordinal.browser;

import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.Ports;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.testbed.Http;
import dev.ordinal.testbed.RunningVerb;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** {@code ordinal cloud up} on free ports. */
final class RunningCloud implements AutoCloseable {
  static final Realm REALM = new Realm("us-east-1", "000000000000");

  /** Selects the instances of {@code cloud up}, whose tasks are real processes. */
  static final String REAL = "attribute:ecs.instance-type == t3.large";

  private static final int REPLICAS = 3;

  private final Http http = new Http();
  private final Path data;
  private final RunningVerb process;
  private final String console;
  private final URI manager;
  private final OrdinalClient client;
  private final ClusterStore clusters;

  RunningCloud(Path folder) throws IOException {
    this.data = folder.resolve("data");
    int store = LocalCluster.Layout.reserve(REPLICAS);
    List<Integer> ports = Ports.free(2);
    this.process =
        new RunningVerb(
            folder.resolve("output"),
            "cloud",
            "up",
            "--types=t3.large",
            "--instance-cpu=2048",
            "--instance-memory=2048",
            "--data=" + data,
            "--store-port=" + store,
            "--port=" + ports.getFirst(),
            "--blox-port=" + ports.getLast(),
            "--console-port=0");
    try {
      this.console = process.urlAfter("console:");
      this.manager = URI.create("http://127.0.0.1:" + ports.getFirst());
      List<String> addresses =
          Ports.from(store, REPLICAS).stream().map(port -> "127.0.0.1:" + port).toList();
      this.client = OrdinalClient.connect(addresses);
      this.clusters = new ClusterStore(client);
    } catch (RuntimeException | AssertionError failure) {
      process.close();
      throw failure;
    }
  }

  String console() {
    return console;
  }

  URI manager() {
    return manager;
  }

  OrdinalClient client() {
    return client;
  }

  ClusterStore clusters() {
    return clusters;
  }

  Ecs ecs() {
    return new Ecs(http, manager);
  }

  void submitJob(String name, String definition, int count) {
    JobRequest request = JobRequest.builder("default", definition).count(count).build();
    var _ = new Jobs(clusters, InstantSource.system()).submit(name, request);
  }

  /** The process of a replica; empty while it is being restarted. */
  Optional<ProcessHandle> replica(int node) {
    Predicate<String> isItsFolder =
        word -> word.contains(data.toString()) && word.endsWith(Integer.toString(node));
    return process
        .descendants()
        .filter(
            each -> each.info().arguments().stream().flatMap(Arrays::stream).anyMatch(isItsFolder))
        .findFirst();
  }

  @Override
  public void close() {
    try (process;
        client;
        clusters) {
      http.close();
    }
  }
}
