package dev.ordinal.ci.campaign;

import dev.ordinal.ci.queue.SweepBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The last pass and the cost of each form. The file has one line for each, and no history. */
final class Ledger {
  static final String FILE = ".ci/ledger";

  private static final String NONE = "-";
  private static final String COLUMNS = "%-12s %-5s %-16s %-12s %-20s %7s %9s";

  /** A run in which all tests of a form passed, with the hash of its inputs. */
  record Pass(String inputs, String commit, Instant at) {}

  /**
   * What is known of a form. A failure erases only the pass.
   *
   * @param cost how long it takes with the machine to itself, without its sweeps
   * @param nextSeed where its sweeps go on
   */
  record Entry(Optional<Pass> pass, Optional<Duration> cost, long nextSeed) {
    static final Entry UNKNOWN =
        new Entry(Optional.empty(), Optional.empty(), SweepBudget.FIRST_UNUSED_SEED);
  }

  private final Path file;
  private final Map<Form, Entry> entries = new HashMap<>();

  Ledger(Path root) throws IOException {
    file = root.resolve(FILE);
    for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      if (!line.isBlank() && !line.startsWith("#")) {
        parse(line);
      }
    }
  }

  private void parse(String line) throws IOException {
    String problem = FILE + " has the line '" + line + "'; delete that line";
    String[] words = line.strip().split(" +", -1);
    if (words.length != 7 || !words[1].matches("short|long") || !words[3].matches("-|[0-9a-f]+")) {
      throw new IOException(problem);
    }
    try {
      entries.put(
          new Form(words[0], words[1].equals("long")),
          new Entry(
              given(words[2]).map(inputs -> new Pass(inputs, words[3], Instant.parse(words[4]))),
              given(words[5]).map(Long::parseLong).map(Duration::ofSeconds),
              given(words[6]).map(Long::parseLong).orElse(SweepBudget.FIRST_UNUSED_SEED)));
    } catch (DateTimeParseException | NumberFormatException e) {
      throw new IOException(problem, e);
    }
  }

  private static Optional<String> given(String word) {
    return word.equals(NONE) ? Optional.empty() : Optional.of(word);
  }

  Entry get(Form form) {
    return entries.getOrDefault(form, Entry.UNKNOWN);
  }

  void put(Form form, Entry entry) {
    entries.put(form, entry);
  }

  /** Writes a line for each of {@code forms}, and drops the others. */
  void write(List<Form> forms) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("# The last pass of each campaign. Only .ci/run writes this file.");
    lines.add(
        COLUMNS.formatted(
            "# campaign", "form", "inputs", "commit", "passed", "seconds", "next-seed"));
    for (Form form : forms) {
      Entry entry = get(form);
      lines.add(
          COLUMNS.formatted(
              form.campaign(),
              form.length(),
              entry.pass().map(Pass::inputs).orElse(NONE),
              entry.pass().map(Pass::commit).orElse(NONE),
              entry.pass().map(pass -> pass.at().toString()).orElse(NONE),
              entry.cost().map(cost -> Long.toString(cost.toSeconds())).orElse(NONE),
              entry.nextSeed() == SweepBudget.FIRST_UNUSED_SEED
                  ? NONE
                  : Long.toString(entry.nextSeed())));
    }
    Files.write(file, lines);
  }
}
