package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.fault.Fault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * The report folder: {@code runs.jsonl} with one line for each run, a page for each, and {@code
 * summary.md}. Later runs are added.
 */
public final class ReportFolder {
  private static final String RUNS = "runs.jsonl";

  private final Path folder;
  private final List<Fault> faults;
  private final List<RunSummary> runs;

  /** Reads the runs so far; {@code faults}: the possible faults. */
  public ReportFolder(Path folder, List<Fault> faults) throws IOException {
    this.folder = folder;
    this.faults = List.copyOf(faults);
    this.runs = new ArrayList<>(read(folder));
  }

  /** Returns the runs that {@code folder} reports, the oldest first. */
  static List<RunSummary> read(Path folder) throws IOException {
    Path file = folder.resolve(RUNS);
    if (!Files.exists(file)) {
      return List.of();
    }
    return Files.readAllLines(file, StandardCharsets.UTF_8).stream()
        .map(line -> JsonMapper.shared().readValue(line, RunSummary.class))
        .toList();
  }

  /** How often each fault was injected so far, by name. */
  public Map<String, Long> strikes() {
    Map<String, Long> strikes = new TreeMap<>();
    for (RunSummary run : runs) {
      run.strikes().forEach((fault, times) -> strikes.merge(fault, times, Long::sum));
    }
    return strikes;
  }

  /** Writes the history of a run for other checkers. */
  public void export(RunResult result) throws IOException {
    Files.createDirectories(folder);
    HistoryFiles.write(folder, "run-" + result.scenario().seed(), result.history());
  }

  /**
   * Adds a run, with its page.
   *
   * @param date of today, as text
   * @param version of the checkout
   * @param outputs the output of each replica
   */
  public Path add(RunResult result, String date, String version, List<Path> outputs)
      throws IOException {
    Files.createDirectories(folder);
    RunSummary summary = RunSummary.of(result, date, version);
    Path page = folder.resolve("run-%d.html".formatted(result.scenario().seed()));
    RunPage.write(page, result, summary, outputs);
    runs.add(summary);
    Files.writeString(
        folder.resolve(RUNS),
        JsonMapper.shared().writeValueAsString(summary) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    Files.writeString(folder.resolve("summary.md"), CampaignText.of(runs, faults));
    return page;
  }
}
