package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.local.Launcher;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** One {@link MortalScheduler}, from its start to its end, and what is known of what it did. */
final class KilledScheduler implements AutoCloseable {
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-Xmx64m",
          "--sun-misc-unsafe-memory-access=allow");

  /** It is killed after it has seen this many commits. */
  private static final int COMMITS_MIN = 5;

  private static final Pattern ANSWER = Pattern.compile("\\d+\\.(\\d+) ([a-z]+[-\\d ]*)");

  private final int client;
  private final long began = System.nanoTime();
  private final Process process;

  /** By number of the gang. */
  private final Map<Integer, SeenOperation.Commit> answers = new HashMap<>();

  /** Starts it. */
  KilledScheduler(int client, List<String> addresses) throws IOException {
    this.client = client;
    List<String> command =
        new ArrayList<>(Launcher.ofThisJvm(MortalScheduler.class.getName(), JVM_OPTIONS).words());
    command.add(Integer.toString(client));
    command.addAll(addresses);
    this.process = new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  /**
   * Kills it in the middle of its work. Transactions without an answer may have taken effect, or
   * still may.
   *
   * @throws IllegalStateException if it ended before; the message has what it said last
   */
  List<SeenOperation> kill() throws IOException {
    String last = "nothing";
    try (BufferedReader lines = process.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        last = line;
        hear(line);
        if (commits() >= COMMITS_MIN) {
          // The process itself would close what is still to be read.
          process.toHandle().destroyForcibly();
        }
      }
    }
    if (commits() < COMMITS_MIN) {
      throw new IllegalStateException(
          "scheduler %d ended before it was killed; it said last: %s".formatted(client, last));
    }
    return operations();
  }

  private long commits() {
    return answers.values().stream()
        .filter(answer -> answer.outcome() instanceof Told.Committed)
        .count();
  }

  /** Java itself may say something too. */
  private void hear(String line) {
    Matcher answer = ANSWER.matcher(line);
    if (answer.matches()) {
      int gang = Integer.parseInt(answer.group(1));
      answers.put(gang, commit(gang, MortalScheduler.told(answer.group(2))));
    }
  }

  private List<SeenOperation> operations() {
    return IntStream.rangeClosed(1, answers.size() + MortalScheduler.UNDER_WAY_MAX)
        .<SeenOperation>mapToObj(
            gang -> answers.getOrDefault(gang, commit(gang, new Told.Unknown())))
        .toList();
  }

  private SeenOperation.Commit commit(int gang, Told told) {
    long ended = told instanceof Told.Unknown ? Span.NEVER : System.nanoTime();
    return new SeenOperation.Commit(
        new Span(client, began, ended), Workload.gang(client, gang), List.of(), told);
  }

  /** Whatever became of it, it is gone then. */
  @Override
  public void close() {
    process.destroyForcibly();
  }
}
