package dev.ordinal.chaos.ageing;

import dev.ordinal.local.Launcher;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Ages a quiet and a busy store. If nothing keeps growing, a new member then joins each of them.
 *
 * @param out gets progress and plots
 */
public record AgeingRun(AgeingForm form, long seed, PrintWriter out) {
  /** Begins each line of the output that says what is wrong. */
  static final String WRONG = "WRONG ";

  private static final int PERIODS_PER_LINE = 4;

  /**
   * Returns what is wrong; empty if nothing is. The stores' folders are deleted only then.
   *
   * @param launcher starts the server processes at the end
   * @param report the folder for the page
   */
  public List<String> run(Supplier<Launcher> launcher, Path report)
      throws IOException, InterruptedException {
    String command = "./ordinal chaos " + String.join(" ", arguments());
    out.println(command);
    Path folder = Files.createTempDirectory("ordinal-ageing-");
    List<AgeingStore> stores = new ArrayList<>();
    List<AgeingResult> results = new ArrayList<>();
    List<String> findings = new ArrayList<>();
    for (Life life : form.lives()) {
      stores.add(new AgeingStore(life, folder.resolve(life.name())));
      results.add(age(stores.getLast(), folder.resolve(life.name() + ".log")));
      findings.addAll(shown(results.getLast().findings()));
    }
    if (findings.isEmpty()) {
      for (AgeingStore store : stores) {
        findings.addAll(shown(addMember(store, launcher.get())));
      }
    }
    Path page = Files.createDirectories(report).resolve("ageing-%d.html".formatted(seed));
    AgeingReport.write(page, command, results, findings);
    if (findings.isEmpty()) {
      Folders.delete(folder);
      out.printf("everything levels off; see %s%n", page);
    } else {
      out.printf("found errors: see %s; the stores' folders are in %s%n", page, folder);
    }
    return findings;
  }

  private List<String> shown(List<String> findings) {
    findings.forEach(finding -> out.println(WRONG + finding));
    return findings;
  }

  /** The arguments of {@code ./ordinal chaos} for this run. */
  List<String> arguments() {
    return List.of("--age", form.name().toLowerCase(Locale.ROOT), "--seed", Long.toString(seed));
  }

  /** The replica logs to standard error, which goes to {@code log} meanwhile. */
  private AgeingResult age(AgeingStore store, Path log) throws IOException {
    out.println(AgeingReport.title(store.life()));
    long began = System.nanoTime();
    PrintStream terminal = System.err;
    try (PrintStream file = new PrintStream(log.toFile(), StandardCharsets.UTF_8)) {
      System.setErr(file);
      AgeingResult result = store.age(seed, period -> showProgress(store.life(), period, began));
      AgeingReport.print(result, out);
      return result;
    } finally {
      System.setErr(terminal);
    }
  }

  private void showProgress(Life life, int period, long beganNanos) {
    if (period % PERIODS_PER_LINE == 0) {
      out.printf(
          "  day %d of %d, after %d s%n",
          Math.round(life.dayAfter(period)), life.span().toDays(), secondsSince(beganNanos));
    }
  }

  private List<String> addMember(AgeingStore store, Launcher launcher) throws InterruptedException {
    String name = store.life().name();
    long began = System.nanoTime();
    List<String> differences;
    try {
      differences = store.addMember(launcher);
    } catch (ConditionTimeoutException late) {
      differences = List.of(String.valueOf(late.getMessage()));
    }
    if (differences.isEmpty()) {
      out.printf(
          "%s store: a new member caught up and votes, after %d s%n", name, secondsSince(began));
    }
    return differences.stream().map(each -> name + " store, new member: " + each).toList();
  }

  private static long secondsSince(long beganNanos) {
    return Duration.ofNanos(System.nanoTime() - beganNanos).toSeconds();
  }
}
