package dev.ordinal.bench.faults;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.local.EndedOnce;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Three new replicas, each on its own host. Closing ends them, and deletes their data. */
final class HostedStore implements AutoCloseable {
  private static final int LEADER_SECONDS_MAX = 120;

  private final FaultedStore store;
  private final Hosts hosts = new Hosts();
  private final Path folder = Files.createTempDirectory("ordinal-bench-faults-");
  private final boolean usesTls;
  private final List<HostedReplica> replicas = new CopyOnWriteArrayList<>();
  private final EndedOnce end = EndedOnce.by(this::end);
  private @Nullable Certificates tls;

  /** Nothing runs yet. */
  HostedStore(FaultedStore store, boolean usesTls) throws IOException {
    this.store = store;
    this.usesTls = usesTls;
  }

  /** Starts the replicas, and waits until one of them leads. */
  void start() throws IOException, InterruptedException {
    tls = usesTls ? Certificates.issue(folder.resolve("certs")) : null;
    List<Path> folders = Hosts.NODES.stream().map(node -> folder.resolve("node-" + node)).toList();
    List<List<String>> commands = store.prepare(folders, tls);
    for (int node : Hosts.NODES) {
      replicas.add(new HostedReplica(hosts.on(node, commands.get(node - 1)), log(node)));
    }
    int _ = awaitLeader();
  }

  FaultedStore system() {
    return store;
  }

  /** Null if the replicas use plaintext. */
  @Nullable Certificates tls() {
    return tls;
  }

  Hosts hosts() {
    return hosts;
  }

  HostedReplica replica(int node) {
    return replicas.get(node - 1);
  }

  /** Call it only while all replicas should run. */
  int awaitLeader() throws IOException, InterruptedException {
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(LEADER_SECONDS_MAX);
    try (FaultedStore.Client client = store.connect(FaultedStore.ClientSetup.light(tls))) {
      while (System.nanoTime() - until < 0) {
        int leader = client.leader();
        if (leader > 0) {
          return leader;
        }
        requireRunning();
        TimeUnit.MILLISECONDS.sleep(100);
      }
    }
    throw new SystemFailure(
        "%s had no leader for %d s".formatted(store.name(), LEADER_SECONDS_MAX));
  }

  private void requireRunning() throws IOException {
    for (int node : Hosts.NODES) {
      if (!replica(node).isRunning()) {
        throw new SystemFailure(
            "replica %d of %s has ended: %s"
                .formatted(node, store.name(), Files.readString(log(node)).strip()));
      }
    }
  }

  private Path log(int node) {
    return folder.resolve("node-%d.log".formatted(node));
  }

  private void end() {
    replicas.forEach(HostedReplica::close);
    try {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + folder, e);
    }
    hosts.close();
  }

  @Override
  public void close() {
    end.close();
  }
}
