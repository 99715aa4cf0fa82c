package dev.ordinal.bench.process;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ordinal.bench.system.SystemFailure;
import dev.ordinal.local.EndedOnce;
import dev.ordinal.local.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The replicas of one system, and the temporary folder in which their data is. */
public final class ReplicaProcesses implements AutoCloseable {
  private static final int READY_SECONDS_MAX = 60;
  private static final int STOP_SECONDS_MAX = 15;

  private final String system;
  private final Consumer<Process> stop;
  private final Path folder;
  private final LocalCluster.Layout ports;
  private final List<Process> processes = new CopyOnWriteArrayList<>();
  private final EndedOnce end = EndedOnce.by(this::end);

  /** Nothing runs yet: {@code replicas} are to be started. */
  public ReplicaProcesses(String system, int replicas) {
    // Their data is deleted anyway, and a leader of etcd would spend seconds on handing over.
    this(system, replicas, ReplicaProcesses::kill);
  }

  /** {@code stop} tells a replica to end. One that does not is killed after 15 s. */
  public ReplicaProcesses(String system, int replicas, Consumer<Process> stop) {
    this.system = system;
    this.stop = stop;
    try {
      this.folder = Files.createTempDirectory("ordinal-bench-" + system + "-");
    } catch (IOException e) {
      throw new UncheckedIOException("no temporary folder for the replicas of " + system, e);
    }
    this.ports = LocalCluster.Layout.onFreePorts(folder, replicas);
  }

  /** An existing folder for the data of replica {@code node}, from 1 up. */
  public Path folder(int node) {
    try {
      return Files.createDirectories(folder.resolve("node-" + node));
    } catch (IOException e) {
      throw new UncheckedIOException("no folder for replica %d of %s".formatted(node, system), e);
    }
  }

  /** Free ports of loopback: each replica has one in each list. */
  public LocalCluster.Layout ports() {
    return ports;
  }

  /** Starts the next replica, with more variables than this process has. */
  public void start(List<String> command, Map<String, String> environment) {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output(processes.size() + 1).toFile());
    builder.environment().putAll(environment);
    try {
      processes.add(builder.start());
    } catch (IOException e) {
      throw new SystemFailure("%s cannot be started: %s".formatted(system, e.getMessage()));
    }
  }

  /**
   * Waits until {@code answers} is true.
   *
   * @throws SystemFailure if a replica ends before, or it takes longer than a minute
   */
  public void awaitReady(BooleanSupplier answers) throws InterruptedException {
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS_MAX);
    while (!answers.getAsBoolean()) {
      for (int node = 1; node <= processes.size(); node++) {
        Process process = processes.get(node - 1);
        if (!process.isAlive()) {
          throw new SystemFailure(
              "replica %d of %s ended with %d: %s"
                  .formatted(node, system, process.exitValue(), lastWords(node)));
        }
      }
      if (System.nanoTime() > until) {
        throw new SystemFailure(
            "%s did not answer within %d s: %s".formatted(system, READY_SECONDS_MAX, lastWords(1)));
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  /** At which port of loopback {@code node} answers clients. */
  public int clientPort(int node) {
    return ports.clientPorts().get(node - 1);
  }

  /** In order of nodes, but that {@code leader}, counted from 1, comes first. */
  public List<Long> pids(int leader) {
    List<Long> pids = new ArrayList<>(processes.stream().map(Process::pid).toList());
    pids.addFirst(pids.remove(leader - 1));
    return pids;
  }

  private Path output(int node) {
    return folder.resolve("node-%d.log".formatted(node));
  }

  /** The last line of its output that is not part of a stack trace. */
  private String lastWords(int node) {
    try (Stream<String> lines = Files.lines(output(node))) {
      return lines
          .filter(line -> !line.isEmpty() && !Character.isWhitespace(line.charAt(0)))
          .reduce("it said nothing", (_, last) -> last);
    } catch (IOException e) {
      return "its output cannot be read: " + e.getMessage();
    }
  }

  private static void kill(Process process) {
    if (process.isAlive()) {
      List<ProcessHandle> descendants = process.descendants().toList();
      process.destroyForcibly();
      descendants.forEach(ProcessHandle::destroyForcibly);
    }
  }

  private void end() {
    processes.forEach(stop);
    for (Process process : processes) {
      process.onExit().completeOnTimeout(process, STOP_SECONDS_MAX, TimeUnit.SECONDS).join();
      kill(process);
    }
    try {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + folder, e);
    }
  }

  /** Ends all replicas and deletes their data. So does the end of this process. */
  @Override
  public void close() {
    end.close();
  }
}
