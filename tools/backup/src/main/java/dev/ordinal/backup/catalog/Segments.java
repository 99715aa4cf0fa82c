package dev.ordinal.backup.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The segments in a listing, and which of them to merge. */
public final class Segments {
  /** A segment of this stored size is not worth merging. */
  private static final long LARGE_BYTES = 1 << 20;

  private final Map<String, Long> sizes;
  private final List<SegmentName> current = new ArrayList<>();
  private final List<SegmentName> replaced = new ArrayList<>();
  private final Map<SegmentName, String> damaged = new LinkedHashMap<>();

  /**
   * @param sizes the stored bytes of each object, by name
   * @param defects what is wrong with some of them, by name
   */
  public Segments(Map<String, Long> sizes, Map<String, String> defects) {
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
      String defect = defects.get(segment.toString());
      if (defect != null) {
        damaged.put(
            segment, defect + "; it has the changes after order ID " + segment.afterOrder());
        continue;
      }
      boolean isReplaced = !current.isEmpty() && current.getLast().contains(segment);
      (isReplaced ? replaced : current).add(segment);
    }
  }

  /** Those to read, in the order of their numbers. Those of two writers may overlap. */
  public List<SegmentName> current() {
    return List.copyOf(current);
  }

  /** Those that a merge has left behind. */
  public List<SegmentName> replaced() {
    return List.copyOf(replaced);
  }

  /** The current, the replaced and the damaged ones. */
  public List<SegmentName> all() {
    return Stream.of(replaced, current, damaged.keySet()).flatMap(Collection::stream).toList();
  }

  Stream<String> damage() {
    return damaged.values().stream();
  }

  /** Says why no segment has these numbers, which would continue {@code order}. */
  Optional<String> loss(long first, long last, long order) {
    String names =
        first == last
            ? String.format(Locale.ROOT, "%s%010d-*", SegmentName.FOLDER, first)
            : String.format(Locale.ROOT, "%s%010d-* to %010d-*", SegmentName.FOLDER, first, last);
    String missing =
        String.format(Locale.ROOT, "%s is missing, with changes after order ID %,d", names, order);
    return damaged.entrySet().stream()
        .filter(each -> each.getKey().first() <= first && first <= each.getKey().last())
        .map(Map.Entry::getValue)
        .findFirst()
        .or(() -> Optional.of(missing));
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
