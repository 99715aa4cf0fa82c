package dev.ordinal.ci;

import dev.ordinal.ci.project.Project;
import dev.ordinal.ci.queue.Job;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The Java part of the scripts in {@code .ci}. It runs in the project's folder, and exits with 1 if
 * a check failed, and with 2 if it could not begin.
 */
public final class RunnerMain {
  private RunnerMain() {}

  public static void main(String[] args) throws InterruptedException {
    Thread killWorkers =
        new Thread(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy));
    Runtime.getRuntime().addShutdownHook(killWorkers);
    System.exit(run(Path.of("").toAbsolutePath(), List.of(args), System.getenv(), System.out));
  }

  /** Runs the command that the first of {@code args} names, and returns its exit code. */
  static int run(Path root, List<String> args, Map<String, String> variables, PrintStream out)
      throws InterruptedException {
    Arguments arguments = new Arguments(args.subList(1, args.size()));
    try {
      Project project = Project.read(root);
      boolean passed =
          switch (args.getFirst()) {
            case "run" ->
                new RunCommand(project, arguments, variables.keySet(), out)
                    .run(jobs(variables, Job.MACHINE));
            // Most of its tests compute, so more of them at a time would only delay the nearest.
            case "check" -> new CheckCommand(project, arguments, out).run(jobs(variables, 2));
            default -> throw new IllegalArgumentException("give run or check as the first word");
          };
      return passed ? 0 : 1;
    } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
      out.println(".ci/" + args.getFirst() + ": " + e.getMessage());
      return 2;
    }
  }

  private static int jobs(Map<String, String> variables, int usual) {
    String given = variables.getOrDefault("ORDINAL_WORKERS", Integer.toString(usual));
    if (!given.matches("[1-" + Job.MACHINE + "]")) {
      throw new IllegalArgumentException(
          "ORDINAL_WORKERS is '" + given + "'; give a number from 1 to " + Job.MACHINE);
    }
    return Integer.parseInt(given);
  }
}
