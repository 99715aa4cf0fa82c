package dev.ordinal.journal.saving;

/**
 * Decides how many collected records stay on disk. Their values must be copied before they are
 * dropped, unless later collected records have superseded them. So waiting saves processor time,
 * and costs disk space.
 */
public final class MovePolicy {
  /** With less than this written in one {@link SavePolicy#PERIOD}, time is cheaper than space. */
  private static final long BUSY_BYTES = 512L << 10;

  /** Under uniformly random writes, about a tenth of the values is then still live. */
  private static final long LIVE_FACTOR = 4;

  private static final long QUOTA_SHARE = 8;
  private static final long WAITING_BYTES_MAX = 4L << 30;

  private MovePolicy() {}

  /**
   * The bytes of collected records that may stay.
   *
   * @param writtenBytes the size of the records of the last period
   * @param liveBytes the size of the present values
   */
  public static long waitingBytes(long writtenBytes, long liveBytes, long quotaBytes) {
    long bytesMax = Math.min(quotaBytes / QUOTA_SHARE, WAITING_BYTES_MAX);
    return writtenBytes < BUSY_BYTES ? 0 : Math.min(LIVE_FACTOR * liveBytes, bytesMax);
  }
}
