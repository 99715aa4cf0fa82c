package dev.ordinal.cloud.testbed;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.cloud.load.LoadTarget;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.Leaders;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.Ports;
import dev.ordinal.local.ReplicaProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs each program in its own process, which can be killed. */
public final class ProgramProcesses implements LoadTarget, AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final List<Part> SCHEDULERS = List.of(Part.SERVICES, Part.DAEMONS, Part.JOBS);

  private final Launcher launcher;
  private final LocalCluster store;
  private final Path output;
  private final List<URI> managers = new ArrayList<>();

  /** The running processes of each copy. */
  private final List<Map<Part, VerbProcess>> copies =
      List.of(new EnumMap<>(Part.class), new EnumMap<>(Part.class));

  /**
   * Starts a new store of three replicas; the programs will write into the folder {@code output}.
   */
  public ProgramProcesses(Launcher launcher, Path output) throws IOException, InterruptedException {
    Path data = Files.createTempDirectory(output, "store");
    this.launcher = launcher;
    this.store = LocalCluster.start(launcher, LocalCluster.Layout.onFreePorts(data, 3), true);
    this.output = output;
  }

  /** They may not answer yet; clients retry. {@code instancesMax} is the limit of a cluster. */
  public void startManagers(int count, int instancesMax) throws IOException {
    for (int port : Ports.free(count)) {
      String address = "127.0.0.1:" + port;
      List<String> verb =
          List.of("manager", "--listen", address, "--instances-max=" + instancesMax);
      var _ = start(managers.size(), Part.MANAGERS, verb);
      managers.add(URI.create("http://" + address));
    }
  }

  /** Starts two copies of each scheduler. */
  void startSchedulers() throws IOException, InterruptedException {
    List<VerbProcess> started = new ArrayList<>();
    for (int copy = 0; copy < copies.size(); copy++) {
      for (Part scheduler : SCHEDULERS) {
        started.add(start(copy, scheduler, verb(scheduler)));
      }
    }
    for (VerbProcess process : started) {
      process.awaitReady();
    }
  }

  @Override
  public void startScheduler(Part scheduler) throws IOException, InterruptedException {
    if (!copies.getLast().containsKey(scheduler)) {
      start(copies.size() - 1, scheduler, verb(scheduler)).awaitReady();
    }
  }

  private static List<String> verb(Part scheduler) {
    return switch (scheduler) {
      case SERVICES -> List.of("scheduler", "--drain", "0", "--healthy-after", "0");
      case DAEMONS -> List.of("blox", "serve", "--listen", "127.0.0.1:0", "--healthy-after", "0");
      case JOBS -> List.of("batch", "run");
      case STORE, MANAGERS -> throw new IllegalArgumentException(scheduler + " is no scheduler");
    };
  }

  private VerbProcess start(int copy, Part part, List<String> verb) throws IOException {
    List<String> words = new ArrayList<>(verb);
    words.addAll(List.of("--addresses", String.join(",", store())));
    VerbProcess process =
        new VerbProcess(
            launcher.command(words), output.resolve(verb.getFirst() + "-" + (copy + 1)));
    copies.get(copy).put(part, process);
    return process;
  }

  @Override
  public void stopSchedulers() {
    for (Map<Part, VerbProcess> copy : copies) {
      SCHEDULERS.stream().map(copy::remove).filter(Objects::nonNull).forEach(VerbProcess::close);
    }
  }

  @Override
  public Map<Part, Duration> processorTimes() {
    Map<Part, Duration> times = new EnumMap<>(Part.class);
    for (ReplicaProcess replica : store.replicas()) {
      times.merge(Part.STORE, processorTime(replica.pid()), Duration::plus);
    }
    for (Map<Part, VerbProcess> copy : copies) {
      copy.forEach((part, each) -> times.merge(part, processorTime(each.pid()), Duration::plus));
    }
    return times;
  }

  private static Duration processorTime(long pid) {
    return ProcessHandle.of(pid)
        .flatMap(process -> process.info().totalCpuDuration())
        .orElseThrow(() ->
            new IllegalStateException("the program with the pid %d has ended".formatted(pid)));
  }

  @Override
  public long residentMib(Part part) throws IOException {
    VerbProcess process = copies.getLast().getOrDefault(part, copies.getFirst().get(part));
    return process == null ? 0 : process.residentMib();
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
    copies.getFirst().values().forEach(VerbProcess::close);
    copies.getFirst().clear();
  }

  @Override
  public void close() {
    copies.forEach(copy -> copy.values().forEach(VerbProcess::close));
    store.close();
  }
}
