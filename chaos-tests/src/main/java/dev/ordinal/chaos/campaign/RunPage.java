package dev.ordinal.chaos.campaign;

import dev.ordinal.simulation.trace.PlotPage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes one run as an HTML page without other files. */
final class RunPage {
  private static final int LINES_MAX = 200;

  private RunPage() {}

  /** {@code outputs}: the output of each replica. */
  static void write(Path page, RunResult result, RunSummary summary, List<Path> outputs)
      throws IOException {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("summary", summary);
    data.put("processors", result.scenario().processors().toString());
    data.put("checks", new CheckTable(result.checks()).rows());
    data.put("timeline", Timeline.of(result));
    data.put(
        "episodes",
        result.episodes().stream()
            .map(episode ->
                Map.of(
                    "fault", episode.fault(),
                    "what", episode.what(),
                    "bit", episode.bit(),
                    "from", (episode.beganNanos() - result.beganNanos()) / 1e9,
                    "to", (episode.endedNanos() - result.beganNanos()) / 1e9))
            .toList());
    data.put("logs", logs(outputs));
    PlotPage.write(page, "/dev/ordinal/chaos/campaign/run.html", data);
  }

  private static List<Map<String, String>> logs(List<Path> outputs) throws IOException {
    List<Map<String, String>> logs = new ArrayList<>();
    for (Path output : outputs) {
      List<String> lines = Files.readAllLines(output, StandardCharsets.UTF_8);
      List<String> last = lines.subList(Math.max(0, lines.size() - LINES_MAX), lines.size());
      logs.add(Map.of("name", output.getFileName().toString(), "text", String.join("\n", last)));
    }
    return logs;
  }
}
