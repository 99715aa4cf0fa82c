package dev.ordinal.backup.archive;

import dev.ordinal.backup.catalog.SegmentName;
import dev.ordinal.backup.catalog.Segments;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Merges small segments. A follower writes one each second, which would be 600,000 objects a week.
 * The merged segment is durable, and is read back, before its sources are deleted.
 */
public final class Merger {
  private static final int MERGED_BYTES = 8 << 20;

  private Merger() {}

  /** Damage fails it only once, because the archive then lists the segment as damaged. */
  public static void merge(Archive archive) {
    Segments segments = archive.segments();
    // This comes first: at a destination that refuses deletions, merging would only add objects.
    for (SegmentName merged : segments.current()) {
      List<SegmentName> left = segments.replaced().stream().filter(merged::contains).toList();
      if (!left.isEmpty() && archive.check(merged.toString())) {
        delete(archive, left);
      }
    }
    for (List<SegmentName> run : segments.mergeable()) {
      List<SegmentName> sources = new ArrayList<>();
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      for (SegmentName segment : run) {
        sources.add(segment);
        content.writeBytes(archive.read(segment.toString()));
        if (content.size() >= MERGED_BYTES || segment.equals(run.getLast())) {
          replace(archive, sources, content.toByteArray());
          sources.clear();
          content.reset();
        }
      }
    }
  }

  private static void replace(Archive archive, List<SegmentName> sources, byte[] content) {
    if (sources.size() > 1) {
      String merged = SegmentName.merging(sources).toString();
      archive.write(merged, content);
      if (archive.check(merged)) {
        delete(archive, sources);
      }
    }
  }

  private static void delete(Archive archive, List<SegmentName> segments) {
    segments.forEach(segment -> archive.destination().delete(segment.toString()));
  }
}
