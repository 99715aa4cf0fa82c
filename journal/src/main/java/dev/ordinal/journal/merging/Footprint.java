package dev.ordinal.journal.merging;

/**
 * What some files take on disk.
 *
 * @param largestBytes the size of the largest of them
 */
public record Footprint(long files, long bytes, long largestBytes) {
  public static final Footprint NONE = new Footprint(0, 0, 0);

  public static Footprint ofFile(long bytes) {
    return new Footprint(1, bytes, bytes);
  }

  public Footprint plus(Footprint other) {
    return new Footprint(
        files + other.files, bytes + other.bytes, Math.max(largestBytes, other.largestBytes));
  }
}
