package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.NeighbourTrial.Round;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The result of the rows of neighbours in Markdown, with a line for each row and system. */
final class NeighbourTable {
  static final String HEADER =
      "| row | system | writes | subscriber | ratio to etcd | lease | failed puts"
          + " | one transaction | the neighbours' result |\n|---|---|---|---|---|---|---|---|---|";

  private static final String PEER = "etcd";

  private NeighbourTable() {}

  /** {@code rounds} are by system. */
  static String lines(Neighbour row, SequencedMap<String, Round> rounds) {
    return rounds.entrySet().stream()
        .map(entry -> line(row, entry, entry.getKey().equals(PEER) ? null : rounds.get(PEER)))
        .collect(Collectors.joining("\n"));
  }

  private static String line(Neighbour row, Map.Entry<String, Round> system, @Nullable Round peer) {
    Probe.Report probe = system.getValue().probe();
    Neighbour.Work work = system.getValue().neighbours();
    Double transaction = work.transactionSeconds();
    return "| `%s` | %s | %s | %s | %s | %s | %s | %s | %s |"
        .formatted(
            row.id(),
            system.getKey(),
            text(probe.pause().writesSeconds()),
            text(probe.pause().subscribersSeconds()),
            peer == null ? "" : ratio(probe.pause(), peer.probe().pause()),
            probe.leaseHeld() ? "held" : "LOST",
            probe.failedPuts(),
            transaction == null ? "" : text(transaction),
            work.summary());
  }

  private static String ratio(Pause own, Pause peer) {
    return own.hasEnded() && peer.hasEnded()
        ? String.format(Locale.ROOT, "%.2f", own.longestSeconds() / peer.longestSeconds())
        : "";
  }

  private static String text(double seconds) {
    return Double.isFinite(seconds) ? String.format(Locale.ROOT, "%.2f s", seconds) : "stuck";
  }
}
