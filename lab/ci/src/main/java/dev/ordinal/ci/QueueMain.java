package dev.ordinal.ci;

import dev.ordinal.testsupport.Tally;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * {@code QueueMain WORKERS short|all PATH=TAG-EXPRESSION...}: runs the queue in the project's
 * folder. Its last line is the tally. It exits with 1 if a test failed.
 */
public final class QueueMain {
  private QueueMain() {}

  public static void main(String[] args) throws InterruptedException {
    Thread killWorkers =
        new Thread(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy));
    Runtime.getRuntime().addShutdownHook(killWorkers);
    System.exit(run(Path.of("").toAbsolutePath(), List.of(args), System.out));
  }

  static int run(Path project, List<String> args, PrintStream out) throws InterruptedException {
    if (args.size() < 3 || !args.get(0).matches("[1-9]\\d?") || !args.get(1).matches("short|all")) {
      out.println("cannot read " + args + "; give 1 to 99 workers, short or all, and PATH=TAGS...");
      return 2;
    }
    Set<Form> forms = args.get(1).equals("all") ? EnumSet.allOf(Form.class) : Set.of(Form.SHORT);
    TestQueue queue =
        new TestQueue(project, Integer.parseInt(args.get(0)), form -> form.limit, out);
    try {
      Tally tally =
          queue.run(
              args.stream().skip(2).map(text -> Selection.parse(project, text)).toList(), forms);
      out.println(tally);
      return tally.failed() == 0 ? 0 : 1;
    } catch (IOException | IllegalArgumentException e) {
      out.println(e);
      return 2;
    }
  }
}
