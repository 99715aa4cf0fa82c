package dev.ordinal.bench.faults;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines of the result, in Markdown.
 *
 * @param limit after which a pause was no longer waited for
 */
record PauseTable(List<String> systems, Duration limit) {
  String header() {
    return line("row", "fault", systems, name -> name + ": writes", name -> name + ": subscribers")
        + "\n"
        + "|---".repeat(2 + 2 * systems.size())
        + "|";
  }

  /** {@code pauses} are in the order of the systems. */
  String row(LastingFault fault, List<Pause> pauses) {
    return line(
        "`" + fault.id() + "`",
        fault.description(),
        pauses,
        pause -> text(pause.writesSeconds()),
        pause -> text(pause.subscribersSeconds()));
  }

  private static <T> String line(
      String id,
      String fault,
      List<T> cells,
      Function<T, String> writes,
      Function<T, String> subscribers) {
    return Stream.of(
            Stream.of(id, fault), cells.stream().map(writes), cells.stream().map(subscribers))
        .flatMap(Function.identity())
        .collect(Collectors.joining(" | ", "| ", " |"));
  }

  private String text(double seconds) {
    return Double.isFinite(seconds)
        ? String.format(Locale.ROOT, "%.2f s", seconds)
        : "stuck after " + limit.toSeconds() + " s";
  }
}
