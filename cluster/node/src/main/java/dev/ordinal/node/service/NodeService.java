package dev.ordinal.node.service;

import dev.ordinal.common.Printable;
import dev.ordinal.local.Launcher;
import dev.ordinal.node.folder.LostAddress;
import dev.ordinal.node.folder.NodeFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Starts and stops the node of a folder: by systemd if that can run it, else in the background. */
public final class NodeService {
  private static final Duration LOOK_PAUSE = Duration.ofMillis(250);
  private static final Duration PROGRESS_PAUSE = Duration.ofSeconds(30);
  private static final Duration START_PATIENCE = Duration.ofSeconds(30);

  /** The supervisor kills the programs after 200 s at most, and then the replica after 30 s. */
  private static final Duration STOP_PATIENCE = Duration.ofSeconds(245);

  private static final Duration CHECK_PATIENCE = Duration.ofMinutes(1);

  private final Path dir;
  private final RunFiles files;
  private final SystemdUnit unit;
  private final Supplier<Launcher> launcher;

  public NodeService(Path dir) {
    this(dir, new SystemdUnit(Path.of("/"), "systemctl"), Launcher::ofThisProgram);
  }

  NodeService(Path dir, SystemdUnit unit, Supplier<Launcher> launcher) {
    this.dir = dir.toAbsolutePath().normalize();
    this.files = new RunFiles(this.dir);
    this.unit = unit;
    this.launcher = launcher;
  }

  public boolean isRunning() {
    return !files.holders().all().isEmpty();
  }

  /** Makes systemd run the node without root, until it gets an agent. */
  public void dropRoot() throws IOException {
    if (unit.manages(dir)) {
      unit.dropRoot(launcher.get());
    }
  }

  /** Starts the node unless it runs, and returns a sentence that says how it runs. */
  public String start() throws IOException, InterruptedException {
    requireNotRemoved();
    if (hasFailed()) {
      stop();
    }
    files.forgetFailures();
    if (isRunning()) {
      return "The node runs already.";
    }
    String how;
    if (unit.manages(dir)) {
      if (!unit.runsAsRoot() && new NodeFolder(dir).settings().agent()) {
        unit.regainRoot(dir);
      }
      unit.enable(launcher.get());
      how = "The node runs as %s, also after a reboot.".formatted(SystemdUnit.NAME);
    } else {
      detach();
      how =
          "The node runs in the background. After a reboot, run 'ordinal node start --dir %s'."
              .formatted(dir);
    }
    if (!await(() -> isRunning() || hasFailed(), START_PATIENCE)) {
      throw new IOException(
          "the node has not started; 'ordinal node run --dir %s' shows why".formatted(dir));
    }
    return how;
  }

  private boolean hasFailed() {
    return Stream.of(NodeProcess.values()).anyMatch(each -> files.failure(each).isPresent());
  }

  private void requireNotRemoved() throws IOException {
    Optional<String> why = new NodeFolder(dir).removal();
    if (why.isPresent()) {
      throw new IOException(why.get());
    }
  }

  private void detach() throws IOException {
    List<String> command = new ArrayList<>(List.of("setsid"));
    command.addAll(launcher.get().command(List.of("node", "run", "--dir", dir.toString())));
    new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .getOutputStream()
        .close();
  }

  /**
   * Waits until the programs serve, and the agent can take tasks.
   *
   * @throws IOException with the end of the logs, if the node fails or the time runs out
   */
  public void awaitReady(Duration patience) throws IOException, InterruptedException {
    Duration left = patience;
    while (left.compareTo(PROGRESS_PAUSE) > 0 && !await(this::isSettled, PROGRESS_PAUSE)) {
      System.err.println(
          cause()
              .map(why -> "The node waits: " + why)
              .orElse("The node is still starting; see " + files.log(NodeProcess.PROGRAMS)));
      left = left.minus(PROGRESS_PAUSE);
    }
    boolean _ = await(this::isSettled, left);
    requireNotRemoved();
    for (NodeProcess each : NodeProcess.values()) {
      Optional<String> code = files.failure(each);
      if (code.isPresent()) {
        throw new IOException(
            "the %s ended with exit code %s; remove the cause, and run 'ordinal node start'%s"
                .formatted(each.label(), code.get(), files.tail(each)));
      } else if (files.keepsFailing(each)) {
        throw new IOException(
            "the %s cannot start, and the node keeps trying%s"
                .formatted(
                    each.label(),
                    lostAddress().map(why -> ": " + why).orElse("") + files.tail(each)));
      }
    }
    if (!files.isReady()) {
      String what =
          isRunning()
              ? "the node is not ready after %d s, and keeps trying".formatted(patience.toSeconds())
              : "the node has ended";
      throw new IOException(
          what
              + cause().map(why -> ": " + why).orElse("")
              + files.tail(NodeProcess.REPLICA)
              + files.tail(NodeProcess.PROGRAMS));
    }
  }

  /** Waits a while for the agent's check of the machine, and prints each defect. */
  public void warnOfDefects() throws InterruptedException {
    if (new NodeFolder(dir).settings().agent()
        && await(() -> files.defects().isPresent(), CHECK_PATIENCE)) {
      files.defects().orElse(List.of()).forEach(each -> System.err.println("warning: " + each));
    }
  }

  /** See {@link RunFiles#workingState}. */
  public String workingState() {
    return files.workingState();
  }

  private Optional<String> cause() {
    return files.problem().map(Printable::line).or(this::lostAddress);
  }

  private Optional<String> lostAddress() {
    try {
      return LostAddress.of(new NodeFolder(dir).settings());
    } catch (IllegalArgumentException namedInTheLog) {
      return Optional.empty();
    }
  }

  private boolean isSettled() {
    return files.isReady()
        || hasFailed()
        || Stream.of(NodeProcess.values()).anyMatch(files::keepsFailing)
        || !isRunning();
  }

  /** Stops the node, also if its supervisor was killed, and waits until it has ended. */
  public void stop() throws IOException, InterruptedException {
    if (unit.manages(dir)) {
      unit.stop();
    }
    for (ProcessHandle process : files.holders().all()) {
      boolean _ = process.destroy();
      if (!await(() -> !files.holders().includes(process), STOP_PATIENCE)) {
        throw new IOException(
            "process %d of the node does not end; kill it".formatted(process.pid()));
      }
    }
  }

  /** As {@link #disable}, but gives the tasks that are processes no time to stop. */
  public void kill() throws IOException, InterruptedException {
    Optional<ProcessHandle> programs = files.process(NodeProcess.PROGRAMS);
    files.holders().all().forEach(ProcessHandle::destroy);
    programs.ifPresent(ProcessHandle::destroyForcibly);
    disable();
  }

  /** Stops the node, and keeps it from starting at boot. */
  public void disable() throws IOException, InterruptedException {
    stop();
    if (unit.manages(dir)) {
      unit.disable();
      unit.regainRoot(dir);
    }
  }

  private static boolean await(BooleanSupplier condition, Duration patience)
      throws InterruptedException {
    long begun = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - begun > patience.toNanos()) {
        return false;
      }
      Thread.sleep(LOOK_PAUSE);
    }
    return true;
  }
}
