package dev.ordinal.cloud;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.cloud.together.Programs;
import dev.ordinal.local.Leaders;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.Ports;
import dev.ordinal.local.ReplicaProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs each program in its own process, which can be killed. */
final class ProgramProcesses implements Programs {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final LocalCluster store;
  private final Path output;
  private final List<URI> managers = new ArrayList<>();

  /** The processes of each copy, its manager first. */
  private final List<List<VerbProcess>> copies = List.of(new ArrayList<>(), new ArrayList<>());

  /**
   * Starts a new store of three replicas; the programs will write into the folder {@code output}.
   */
  ProgramProcesses(Path output) throws InterruptedException {
    this.store = LocalCluster.start(3, null);
    this.output = output;
  }

  /** They may not answer yet; clients retry. {@code instancesMax} is the limit of a cluster. */
  void startManagers(int instancesMax) throws IOException {
    for (int port : Ports.free(copies.size())) {
      String address = "127.0.0.1:" + port;
      start(managers.size(), "manager", "--listen", address, "--instances-max=" + instancesMax);
      managers.add(URI.create("http://" + address));
    }
  }

  void startSchedulers() throws IOException, InterruptedException {
    for (int copy = 0; copy < copies.size(); copy++) {
      start(copy, "scheduler", "--drain", "0", "--healthy-after", "0").awaitReady();
      start(copy, "blox", "serve", "--listen", "127.0.0.1:0", "--healthy-after", "0").awaitReady();
      start(copy, "batch", "run").awaitReady();
    }
  }

  private VerbProcess start(int copy, String... verb) throws IOException {
    List<String> words = new ArrayList<>(List.of(verb));
    words.addAll(List.of("--addresses", String.join(",", store())));
    VerbProcess process = new VerbProcess(words, output.resolve(verb[0] + "-" + (copy + 1)));
    copies.get(copy).add(process);
    return process;
  }

  /** The manager that {@link #loseCopies} leaves. */
  VerbProcess lastManager() {
    return copies.getLast().getFirst();
  }

  @Override
  public List<String> store() {
    return store.addresses();
  }

  @Override
  public List<URI> managers() {
    return List.copyOf(managers);
  }

  @Override
  public void loseLeader() throws InterruptedException {
    try (OrdinalClient client = OrdinalClient.connect(store())) {
      ReplicaProcess leader = store.replica(Leaders.await(client, PATIENCE));
      leader.kill();
      leader.start();
    }
  }

  @Override
  public void loseCopies() {
    copies.getFirst().forEach(VerbProcess::close);
  }

  @Override
  public void close() {
    copies.forEach(copy -> copy.forEach(VerbProcess::close));
    store.close();
  }
}
