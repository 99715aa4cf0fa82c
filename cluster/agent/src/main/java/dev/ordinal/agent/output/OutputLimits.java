package dev.ordinal.agent.output;

/**
 * How much of the disk the output may take. The oldest output is dropped first.
 *
 * @param containerBytes for one container, over all its restarts
 * @param totalBytes for all containers of an agent
 */
public record OutputLimits(long containerBytes, long totalBytes) {
  public static final int CONTAINER_MIB = 40;
  public static final int TOTAL_MIB = 2_048;
  public static final OutputLimits DEFAULT = ofMib(CONTAINER_MIB, TOTAL_MIB);

  private static final long SEGMENT_BYTES_MAX = 4 << 20;
  private static final int SEGMENTS_MIN = 8;

  public static OutputLimits ofMib(int container, int total) {
    return new OutputLimits((long) container << 20, (long) total << 20);
  }

  /** The size at which a file is rotated. */
  long segmentBytes() {
    return Math.min(SEGMENT_BYTES_MAX, Math.min(containerBytes, totalBytes) / SEGMENTS_MIN);
  }
}
