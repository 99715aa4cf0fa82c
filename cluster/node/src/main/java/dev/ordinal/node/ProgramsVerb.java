package dev.ordinal.node;

import dev.ordinal.node.enrol.Routine;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.programs.NodePrograms;
import dev.ordinal.node.service.RunFiles;
import dev.ordinal.terminal.Verb;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ordinal node programs}. Exit code 0 tells the supervisor to stop the replica too. */
@Command(
    name = "programs",
    hidden = true,
    description = "Runs the programs of a node without its replica. 'node run' starts it.")
final class ProgramsVerb extends Verb {
  private static final Duration LOOK_PAUSE = Duration.ofSeconds(1);

  /** The pause while the programs work. */
  private static final Duration CALM_PAUSE = Duration.ofSeconds(3);

  @Mixin private NodeDirOption dir = new NodeDirOption();

  /** Whether the start has ended. Only {@link #report} uses it. */
  private boolean isReady;

  @Override
  public Integer call() throws IOException, InterruptedException {
    try {
      NodePrograms.check(dir.folder());
    } catch (IllegalArgumentException wrongFile) {
      out().println(wrongFile.getMessage());
      return RunFiles.NEEDS_PERSON;
    }
    RunFiles files = new RunFiles(dir.folder().dir());
    NodePrograms programs = new NodePrograms(dir.folder());
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().unstarted(() -> stop(programs, files)));
    // A machine that was removed while it was down never gets through its start.
    var ended = programs.removal().thenAcceptAsync(this::end, Thread::startVirtualThread);
    AtomicBoolean isReadyDue = new AtomicBoolean();
    try (Routine status =
        new Routine("record the status", () -> report(programs, isReadyDue, files))) {
      status.start();
      isReadyDue.set(programs.start());
      status.wake();
      ended.join();
    }
    return 0;
  }

  private void stop(NodePrograms programs, RunFiles files) {
    try (programs) {
      try {
        files.markStopping();
      } catch (IOException e) {
        out().println("tasks may get only 30 s to stop: " + e);
      }
      programs.finishTasks();
    }
  }

  /** The start ends when all programs serve, and nothing hinders them. */
  private Duration report(NodePrograms programs, AtomicBoolean isReadyDue, RunFiles files) {
    boolean hasStarted = isReadyDue.get();
    Optional<String> problem = programs.problem();
    try {
      files.saveExclusion(programs.exclusion());
      files.saveDefects(programs.defects());
      files.saveProblem(problem);
      if (problem.isEmpty() && hasStarted) {
        files.markReady();
        isReadyDue.set(false);
        isReady = true;
        out().println(files.workingState());
      }
      return problem.isEmpty() && isReady ? CALM_PAUSE : LOOK_PAUSE;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void end(String why) {
    out().println(why);
    try {
      dir.folder().saveRemoval(why);
    } finally {
      System.exit(0);
    }
  }
}
