package dev.ordinal.manager.exec;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.remote.ManagerOptions;
import dev.ordinal.manager.remote.RemoteCluster;
import dev.ordinal.terminal.Verb;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster exec}: runs a command in a container of a task. */
@Command(
    name = "exec",
    showEndOfOptionsDelimiterInUsageHelp = true,
    description = {
      "Runs a command in a container of a task that has enableExecuteCommand.",
      "Ends with the command's exit code, or with 125 if the session fails."
    })
public final class ExecVerb extends Verb {
  /** As with {@code docker run}: few programs use this code themselves. */
  private static final int SESSION_FAILED = 125;

  @Parameters(
      index = "0",
      paramLabel = "TASK",
      description = "A task's ARN, ID or start of an ID. For a service or job, its newest task.")
  private String task = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "A program and its arguments, after --. No shell reads them.")
  private List<String> command = List.of();

  @Option(
      names = "--container",
      paramLabel = "NAME",
      description = "Needed if the task has several containers.")
  private @Nullable String container;

  @Option(
      names = "--tty",
      negatable = true,
      description = "Gives the command a terminal. Default: if input and output are a terminal.")
  private @Nullable Boolean hasTerminal;

  @Mixin private ManagerOptions managers = new ManagerOptions();

  @Override
  public Integer call() throws InterruptedException {
    boolean isRemoteTerminal = hasTerminal == null ? LocalTerminal.isPresent() : hasTerminal;
    try (RemoteCluster cluster = managers.connect();
        ExecSession session = ExecSession.start(cluster.channels(), request(isRemoteTerminal))) {
      if (isRemoteTerminal && LocalTerminal.isPresent()) {
        return interact(session);
      }
      session.feed(System.in);
      return awaitExit(session);
    } catch (IOException | EcsException e) {
      err().println(Printable.of(String.valueOf(e.getMessage())));
      return SESSION_FAILED;
    }
  }

  private ExecRequest request(boolean isRemoteTerminal) {
    String type = System.getenv().getOrDefault("TERM", "");
    return new ExecRequest(
        managers.cluster(),
        task,
        container,
        command,
        isRemoteTerminal
            ? new ExecRequest.Terminal(type.isEmpty() ? "xterm" : type, LocalTerminal.size())
            : null);
  }

  private int interact(ExecSession session) throws IOException, InterruptedException {
    err()
        .printf("In %s. To disconnect, type ~. on a new line.%n", Printable.of(session.place()))
        .flush();
    Runnable resize = () -> session.resize(LocalTerminal.size());
    try (LocalTerminal _ = LocalTerminal.raw(resize)) {
      resize.run(); // The size may have changed since the request.
      session.feedKeys(System.in);
      return awaitExit(session);
    }
  }

  /** {@code System.out} would hide that the reader of a pipe has left. */
  private static int awaitExit(ExecSession session) throws IOException, InterruptedException {
    return session.awaitExit(
        new FileOutputStream(FileDescriptor.out), new FileOutputStream(FileDescriptor.err));
  }
}
