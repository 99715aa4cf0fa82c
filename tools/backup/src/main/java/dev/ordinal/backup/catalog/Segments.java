package dev.ordinal.backup.catalog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The segments in a listing, and which of them to merge. */
public final class Segments {
  /** A segment of this stored size is not worth merging. */
  private static final long LARGE_BYTES = 1 << 20;

  private final Map<String, Long> sizes;
  private final List<SegmentName> current = new ArrayList<>();
  private final List<SegmentName> replaced = new ArrayList<>();

  /**
   * @param sizes the stored bytes of each object, by name
   */
  public Segments(Map<String, Long> sizes) {
    this.sizes = sizes;
    List<SegmentName> all =
        sizes.keySet().stream()
            .flatMap(name -> SegmentName.of(name).stream())
            .sorted(
                Comparator.comparingLong(SegmentName::first)
                    .thenComparingLong(segment -> -segment.last())
                    .thenComparingLong(SegmentName::afterOrder)
                    .thenComparingLong(segment -> -segment.lastOrder()))
            .toList();
    for (SegmentName segment : all) {
      boolean isReplaced = !current.isEmpty() && current.getLast().contains(segment);
      (isReplaced ? replaced : current).add(segment);
    }
  }

  /** In the order of their numbers. Those of two writers may overlap. */
  public List<SegmentName> current() {
    return List.copyOf(current);
  }

  /** Those that a merge has left behind. */
  public List<SegmentName> replaced() {
    return List.copyOf(replaced);
  }

  public long bytesOf(SegmentName segment) {
    return sizes.getOrDefault(segment.toString(), 0L);
  }

  /** Runs of small, consecutive segments. A segment is merged once at most. */
  public List<List<SegmentName>> mergeable() {
    List<List<SegmentName>> runs = new ArrayList<>();
    for (SegmentName segment : current) {
      if (segment.first() != segment.last() || bytesOf(segment) >= LARGE_BYTES) {
        continue;
      }
      if (runs.isEmpty() || !segment.follows(runs.getLast().getLast())) {
        runs.add(new ArrayList<>());
      }
      runs.getLast().add(segment);
    }
    return runs.stream().filter(run -> run.size() > 1).toList();
  }
}
