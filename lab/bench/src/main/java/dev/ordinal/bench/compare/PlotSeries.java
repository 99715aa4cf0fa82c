package dev.ordinal.bench.compare;

import dev.ordinal.bench.system.OrdinalSystem;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** One line of the plot. Valkey's is dashed, because its failover can lose acknowledged writes. */
record PlotSeries(String label, String colour, boolean isDashed) {
  private static final Map<String, PlotSeries> PEERS =
      Map.of(
          "etcd", new PlotSeries("etcd", "#d9480f"),
          "etcd-plain", new PlotSeries("etcd-plain", "#f2b179"),
          "postgresql", new PlotSeries("postgresql, without failover", "#2f9e44"),
          "valkey", new PlotSeries("valkey, without consensus", "#868e96", true));

  private PlotSeries(String label, String colour) {
    this(label, colour, false);
  }

  /** Ordinal's come first. */
  static List<PlotSeries> in(List<RowResult> results) {
    return results.stream()
        .sorted(Comparator.comparing(each -> !each.system().equals(OrdinalSystem.NAME)))
        .map(PlotSeries::of)
        .distinct()
        .toList();
  }

  static PlotSeries of(RowResult result) {
    String system = result.system();
    boolean isTrained = system.equals(OrdinalSystem.NAME);
    if (!isTrained && !system.equals(OrdinalSystem.NAME_UNTRAINED)) {
      return PEERS.getOrDefault(system, new PlotSeries(system, "#343a40"));
    }
    if (result.row().callsPlacer()) {
      return new PlotSeries(system + ", placer", isTrained ? "#1098ad" : "#ae3ec9");
    }
    if (result.row().placesByPools()) {
      return new PlotSeries(system + ", pools", isTrained ? "#14508f" : "#5f3dc4");
    }
    return result.row().placesByReadSets()
        ? new PlotSeries(system + ", plain read sets", isTrained ? "#91bff0" : "#d0bfff")
        : new PlotSeries(system + ", counters", isTrained ? "#2b7bd6" : "#9775fa");
  }

  /** The attributes of its line. */
  String stroke() {
    return "stroke='%s'%s".formatted(colour, isDashed ? " stroke-dasharray='5 4'" : "");
  }
}
