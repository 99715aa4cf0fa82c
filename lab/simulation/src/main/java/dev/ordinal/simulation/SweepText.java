package dev.ordinal.simulation;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/** Describes the result of a sweep as text or JSON. */
record SweepText(SweepReport report, double seconds) {
  String table() {
    List<String> lines = new ArrayList<>();
    report
        .coverage()
        .counts()
        .forEach((name, count) -> lines.add("%12d  %s".formatted(count, name)));
    report.coverage().missing().forEach(name -> lines.add("%12s  %s".formatted("never", name)));
    lines.add("");
    lines.add(
        String.format(
            "%d runs, %d events, %d slots decided, %d violations, %.1f s (%.0f runs an hour)",
            report.runs(),
            report.figures().events(),
            report.figures().decided(),
            report.violations().size(),
            seconds,
            runsAnHour()));
    lines.add("digest %016x".formatted(report.figures().digest()));
    for (SeedRun run : report.violations()) {
      lines.add("VIOLATION seed " + run.recipe().seed() + ": " + run.message());
      lines.add("  replay: " + run.recipe().command());
    }
    for (SeedRun run : report.smallest()) {
      lines.add("SMALLEST, %d events: %s".formatted(run.figures().events(), run.message()));
      lines.add("  replay: " + run.recipe().command());
    }
    return String.join(System.lineSeparator(), lines);
  }

  String json() {
    return JsonMapper.shared()
        .createObjectNode()
        .put("seeds", report.runs())
        .put("events", report.figures().events())
        .put("decided", report.figures().decided())
        .put("digest", "%016x".formatted(report.figures().digest()))
        .put("seconds", Math.round(seconds * 10) / 10.0)
        .putPOJO("violations", report.violations().stream().map(Shown::new).toList())
        .putPOJO("smallest", report.smallest().stream().map(Shown::new).toList())
        .putPOJO("coverage", report.coverage().counts())
        .putPOJO("neverReached", report.coverage().missing())
        .toString();
  }

  /** The JSON form of a violation. */
  record Shown(long seed, long events, String message, String replay) {
    Shown(SeedRun run) {
      this(run.recipe().seed(), run.figures().events(), run.message(), run.recipe().command());
    }
  }

  private double runsAnHour() {
    return seconds == 0 ? 0 : report.runs() / seconds * 3_600;
  }
}
