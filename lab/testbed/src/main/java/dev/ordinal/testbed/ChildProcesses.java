package dev.ordinal.testbed;

import dev.ordinal.local.EndedOnce;
import dev.ordinal.local.HostCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;

/** The programs of a test. They end with it, the newest first. */
public final class ChildProcesses implements AutoCloseable {
  /** The firewall knows the packets of a process by this group, which no user has. */
  private static final String MARK = "47000";

  private final Path folder;
  private final Deque<Process> started = new ConcurrentLinkedDeque<>();
  private final EndedOnce end = EndedOnce.by(() -> started.forEach(ChildProcesses::stop));

  public ChildProcesses(Path folder) {
    this.folder = folder;
  }

  /** Its output goes to {@code NAME.log}. */
  public Process start(String name, ProcessBuilder program) throws IOException {
    Process process =
        program
            .redirectErrorStream(true)
            .redirectOutput(
                ProcessBuilder.Redirect.appendTo(folder.resolve(name + ".log").toFile()))
            .start();
    started.addFirst(process);
    return process;
  }

  /** Pauses a process until the result is closed. Its connections stay open and silent. */
  public static AutoCloseable freeze(Process process) {
    HostCommand.run("kill", "-STOP", String.valueOf(process.pid()));
    return () -> HostCommand.run("kill", "-CONT", String.valueOf(process.pid()));
  }

  /** Prepares a program for {@link #cutMarkedOff}. */
  public static ProcessBuilder marked(ProcessBuilder program) {
    program.command().addAll(0, List.of("setpriv", "--regid", MARK, "--clear-groups"));
    return program;
  }

  /**
   * Drops the packets of marked programs to one port of loopback, until the result is closed. A
   * proxy would not do, because a client learns the addresses of the store.
   */
  public static AutoCloseable cutMarkedOff(int port) {
    String rule =
        "OUTPUT -o lo -p tcp --dport " + port + " -m owner --gid-owner " + MARK + " -j DROP";
    HostCommand.run(("iptables --wait --insert " + rule).split(" "));
    return EndedOnce.by(() -> HostCommand.run(("iptables --wait --delete " + rule).split(" ")));
  }

  private static void stop(Process process) {
    process.destroy();
    process.onExit().completeOnTimeout(process, 1, TimeUnit.MINUTES).join().destroyForcibly();
  }

  @Override
  public void close() {
    end.close();
  }
}
