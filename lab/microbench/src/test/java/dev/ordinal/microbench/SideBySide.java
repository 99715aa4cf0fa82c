package dev.ordinal.microbench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Replays one log on two builds, each in its own JVM, and prints their processor time by stage.
 * They run at the same time and wait for each other after every few slots. So a machine that drifts
 * slows both alike, and a difference of 3 % in one stage is visible.
 */
public final class SideBySide {
  /** The operations after which the builds wait for each other. */
  private static final int TURN = 1_000;

  private SideBySide() {}

  /** A running {@link Replay}. */
  private record Build(String name, Process process, Writer requests, BufferedReader answers)
      implements AutoCloseable {
    /** {@code given} is a name, an equals sign, and a file with the arguments of its JVM. */
    static Build start(String given, Path log, Path dir) throws IOException {
      int split = given.indexOf('=');
      String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
      String arguments = "@" + given.substring(split + 1);
      ProcessBuilder builder =
          new ProcessBuilder(java, arguments, Replay.class.getName(), "" + log, "" + dir);
      builder.environment().put("MALLOC_ARENA_MAX", "2"); // as the launcher does
      Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
      return new Build(
          given.substring(0, split), process, process.outputWriter(), process.inputReader());
    }

    void send(String request) throws IOException {
      requests.write(request + "\n");
      requests.flush();
    }

    String answer() throws IOException {
      for (String line = answers.readLine(); line != null; line = answers.readLine()) {
        if (line.startsWith(Replay.ANSWER)) {
          return line.substring(Replay.ANSWER.length());
        }
      }
      throw new IOException("the replay of " + name + " has failed; its error is above");
    }

    @Override
    public void close() throws IOException {
      requests.close();
      var _ = process.onExit().join();
    }
  }

  /** What a build has used between two of its answers to {@code totals}. */
  private record Used(List<Long> before, List<Long> after) {
    private static final int OPERATIONS = 0;
    private static final int BYTES = 1;
    private static final int FIRST_STAGE = 2;

    static Used between(String before, String after) {
      return new Used(numbers(before), numbers(after));
    }

    private static List<Long> numbers(String totals) {
      return Arrays.stream(totals.split(" ")).map(Long::valueOf).toList();
    }

    private double perThousand(int index) {
      long operations = after.get(OPERATIONS) - before.get(OPERATIONS);
      return (after.get(index) - before.get(index)) / 1e3 / operations;
    }

    double micros(Stage stage) {
      return perThousand(FIRST_STAGE + List.of(Stage.values()).indexOf(stage));
    }

    double micros() {
      return Arrays.stream(Stage.values()).mapToDouble(this::micros).sum();
    }

    double kilobytes() {
      return perThousand(BYTES);
    }
  }

  /**
   * The arguments are a folder that keeps logs, an empty folder, and the two builds. It exits with
   * 1 if their results differ.
   */
  public static void main(String[] arguments) throws IOException {
    long warmUp = Long.getLong("warmUp", 240_000);
    long measured = Long.getLong("operations", 240_000);
    Path log = WorkloadLog.in(Path.of(arguments[0]), warmUp + measured);
    boolean agree;
    try (Build base = Build.start(arguments[2], log, Path.of(arguments[1], "base"));
        Build other = Build.start(arguments[3], log, Path.of(arguments[1], "other"))) {
      List<Build> builds = List.of(base, other);
      run(builds, "warming up", 0, warmUp);
      List<String> before = ask(builds, "totals");
      run(builds, "measuring", warmUp, warmUp + measured);
      List<String> after = ask(builds, "totals");
      print(
          builds,
          Used.between(before.getFirst(), after.getFirst()),
          Used.between(before.getLast(), after.getLast()));
      agree = agree(builds);
    }
    System.exit(agree ? 0 : 1);
  }

  private static void run(List<Build> builds, String what, long from, long until)
      throws IOException {
    System.err.printf(Locale.ROOT, "%s with %,d operations%n", what, until - from);
    List<Build> order = builds;
    for (long done = from; done < until; done += TURN) {
      var _ = ask(order, Long.toString(Math.min(done + TURN, until)));
      order = order.reversed(); // Neither is always first.
    }
  }

  private static List<String> ask(List<Build> builds, String request) throws IOException {
    for (Build build : builds) {
      build.send(request);
    }
    List<String> answers = new ArrayList<>();
    for (Build build : builds) {
      answers.add(build.answer());
    }
    return answers;
  }

  private static void print(List<Build> builds, Used base, Used other) {
    System.out.printf(
        "%-30s%14s%14s%8s%n",
        "microseconds an operation", builds.getFirst().name(), builds.getLast().name(), "ratio");
    for (Stage stage : Stage.values()) {
      printRow(stage.title(), used -> used.micros(stage), base, other);
    }
    printRow("sum", Used::micros, base, other);
    printRow("allocated KB", Used::kilobytes, base, other);
  }

  private static void printRow(String title, ToDoubleFunction<Used> figure, Used base, Used other) {
    double first = figure.applyAsDouble(base);
    double second = figure.applyAsDouble(other);
    String ratio = first < 0.005 ? "" : String.format(Locale.ROOT, "%.2f", second / first);
    System.out.printf(Locale.ROOT, "%-30s%14.2f%14.2f%8s%n", title, first, second, ratio);
  }

  private static boolean agree(List<Build> builds) throws IOException {
    List<String> checks = ask(builds, "check");
    boolean agree = checks.getFirst().equals(checks.getLast());
    System.out.println(
        agree
            ? "Both have the same digests, and read the same past before and after a restart."
            : "Their results DIFFER:\n" + String.join("\n", checks));
    return agree;
  }
}
