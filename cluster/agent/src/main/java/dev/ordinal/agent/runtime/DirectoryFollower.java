package dev.ordinal.agent.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.agent.network.DirectoryFile;
import dev.ordinal.agent.network.HostsFiles;
import dev.ordinal.agent.network.MachineNetwork;
import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.network.MountDetails;
import dev.ordinal.manager.network.Provisions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Holds the agent's copy of its cluster's directory. Its thread keeps the machine's network, checks
 * the file systems, and reports on both. It goes on without a manager.
 */
public final class DirectoryFollower implements Follower, AutoCloseable {
  /** The time between two looks for damage, such as a flushed firewall. */
  private static final Duration AUDIT_PAUSE = Duration.ofSeconds(3);

  /** Changes and starts within this time share a pass. */
  private static final Duration GATHERING = Duration.ofMillis(100);

  /** The store can lose a report, so that is sent again. */
  private static final Duration REPEAT = Duration.ofSeconds(30);

  private static final Duration START_PATIENCE = Duration.ofSeconds(40);

  private final Mailbox<Boolean> wakes = new Mailbox<>(Host.system(), 1);
  private final Path folder;
  private final MachineNetwork network;
  private final DockerMounts sources;
  private final MountChecks mounts;
  private final HostsFiles hostsFiles = new HostsFiles();
  private final CountDownLatch networkSetUp = new CountDownLatch(1);
  private final AuditedNetworks checked = new AuditedNetworks();

  /** Starts of tasks, which wait for the end of the next audit. */
  private final Mailbox<CountDownLatch> starts = new Mailbox<>(Host.system(), Integer.MAX_VALUE);

  /** Empty: it is not known yet, so the machine stays as it is. */
  private volatile Optional<Directory> directory = Optional.empty();

  private volatile Optional<Thread> thread = Optional.empty();
  private Consumer<MachineReport> manager = _ -> {};
  private volatile Optional<MachineReport> report = Optional.empty();
  private long sentNanos;

  DirectoryFollower(DockerRuntime runtime, Path folder) {
    this.folder = folder;
    this.network = new MachineNetwork(new DockerNetworkHost(runtime), folder);
    this.sources = new DockerMounts(runtime, folder);
    this.mounts = new MountChecks(Host.system(), sources, () -> wakes.offer(true));
  }

  /** Starts with the last agent's copy. */
  @Override
  public void start(Supplier<Optional<String>> instance) {
    directory = new DirectoryFile(folder).read();
    thread = Optional.of(Thread.ofPlatform().daemon().name("directory").start(() -> run(instance)));
  }

  @Override
  public synchronized void take(Directory.Update update) {
    directory = Optional.of(directory.orElse(Directory.EMPTY).after(update));
    wakes.offer(true);
  }

  @Override
  public synchronized void sendTo(Consumer<MachineReport> connection) {
    manager = connection;
    report.ifPresent(connection);
  }

  private void run(Supplier<Optional<String>> instance) {
    long auditNanos = System.nanoTime();
    try (network) {
      while (true) {
        List<CountDownLatch> waiting = starts.drain();
        boolean audits = !waiting.isEmpty() || System.nanoTime() - auditNanos >= 0;
        if (audits) {
          auditNanos = System.nanoTime() + AUDIT_PAUSE.toNanos();
        }
        Directory known = directory.orElse(null);
        if (known != null) {
          mounts.advance(known.settings().features().fileSystems());
          network.keep(known, instance.get().map(ContainerSettings::id).orElse(""), audits);
          checked.applied(known);
          hostsFiles.follow(known);
          noteSetUp(known);
        }
        note(mounts.addTo(network.report().with(List.of(), hidden(), MountDetails.NONE)));
        waiting.forEach(CountDownLatch::countDown);
        Thread.sleep(GATHERING);
        Boolean _ = wakes.poll(Duration.ofNanos(Math.max(1, auditNanos - System.nanoTime())));
      }
    } catch (InterruptedException closed) {
      // The agent ends.
    }
  }

  private SortedMap<String, String> hidden() {
    return sources.hiddenBy(
        directory.orElse(Directory.EMPTY).settings().features().fileSystems().keySet());
  }

  DockerMounts sources() {
    return sources;
  }

  MountChecks mounts() {
    return mounts;
  }

  private void noteSetUp(Directory known) {
    if (known.settings().features().network() == null
        || resolver().isPresent()
        || networkDefect().isPresent()) {
      networkSetUp.countDown();
    }
  }

  /** Waits a while until the machine has joined its network, has failed to, or needs none. */
  void awaitNetworkSetUp() throws InterruptedException {
    boolean _ = networkSetUp.await(START_PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** See {@link MachineNetwork#resolver}. */
  Optional<String> resolver() {
    return network.resolver();
  }

  /** See {@link MachineNetwork#defect}. */
  Optional<String> networkDefect() {
    return network.defect();
  }

  HostsFiles hostsFiles() {
    return hostsFiles;
  }

  private synchronized void note(MachineReport newest) {
    if (!report.equals(Optional.of(newest)) || System.nanoTime() - sentNanos > REPEAT.toNanos()) {
      report = Optional.of(newest);
      sentNanos = System.nanoTime();
      manager.accept(newest);
    }
  }

  /**
   * Waits until the network is ready for a task. The last audit will do, unless the directory or
   * the task's Docker network is newer.
   *
   * @param dockerNetwork its ID; empty: the engine lacks it
   * @return whether it took a new audit
   */
  boolean awaitNetwork(Provisions task, Optional<String> dockerNetwork)
      throws ContainerRuntime.StartFailed, InterruptedException {
    if (task.resolver() == null
        || (checked.covers(dockerNetwork, directory) && network.serves(task))) {
      return false;
    }
    awaitAudit(task);
    dockerNetwork.ifPresent(checked::audited);
    return true;
  }

  /** Waits until a new audit has found the network ready for a task, if that uses it. */
  void awaitAudit(Provisions task) throws ContainerRuntime.StartFailed, InterruptedException {
    long endNanos = System.nanoTime() + START_PATIENCE.toNanos();
    while (task.resolver() != null) {
      CountDownLatch audited = new CountDownLatch(1);
      starts.offer(audited);
      wakes.offer(true);
      if (!audited.await(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        throw ContainerRuntime.StartFailed.here(
            "the instance lacks the cluster's network: "
                + report.map(MachineReport::problem).orElse("it was not set up in time"));
      } else if (network.serves(task)) {
        return;
      }
      Thread.sleep(Duration.ofSeconds(1));
    }
  }

  /** Takes the machine of a stopped agent out of its network. */
  public void leaveNetwork() throws IOException, InterruptedException {
    network.leave();
  }

  /** Waits for its thread, so that the next agent of this process finds the ports free. */
  @Override
  public void close() {
    thread.ifPresent(Thread::interrupt);
    thread.ifPresent(Uninterruptibles::joinUninterruptibly);
  }
}
