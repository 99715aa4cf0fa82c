package dev.ordinal.bench.faults;

import dev.ordinal.local.HostCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The process of a replica, with a disk that can be slowed and a log that can be blocked. */
final class HostedReplica implements AutoCloseable {
  private final SyncDelay disk = new SyncDelay();

  /** The replica, then the collector of its log, then any helpers. */
  private final List<Process> processes = new ArrayList<>();

  HostedReplica(List<String> command, Path log) throws InterruptedException {
    List<ProcessBuilder> pipeline =
        List.of(
            new ProcessBuilder(command).redirectErrorStream(true),
            new ProcessBuilder("cat").redirectOutput(log.toFile()));
    processes.addAll(disk.intercept(() -> ProcessBuilder.startPipeline(pipeline)));
  }

  boolean isRunning() {
    return processes.getFirst().isAlive();
  }

  void kill() {
    processes.getFirst().destroyForcibly();
  }

  void freeze() {
    freeze(processes.getFirst());
  }

  private static void freeze(Process process) {
    String _ = HostCommand.run("sh", "-c", "kill -STOP " + process.pid());
  }

  void delaySyncs(Duration delay) {
    disk.set(delay);
  }

  /** Stops the collector, and fills the pipe that leads to it. */
  void blockLog() throws IOException {
    freeze(processes.get(1));
    String fill =
        "exec head -c 1048576 /dev/zero >/proc/%d/fd/2".formatted(processes.getFirst().pid());
    processes.add(new ProcessBuilder("sh", "-c", fill).start());
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    disk.close();
  }
}
