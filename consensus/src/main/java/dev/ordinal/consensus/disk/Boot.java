package dev.ordinal.consensus.disk;

/**
 * One boot of a disk.
 *
 * @param boot the boot count, from 1
 * @param process a random ID that the process chose
 * @param foundGroup the last write group that the process found on the disk, or {@link #UNKNOWN}
 */
public record Boot(long boot, long process, long foundGroup) {
  /** The {@link #foundGroup} of a boot that was recorded without one. */
  public static final long UNKNOWN = -1;

  /** A boot whose {@link #foundGroup} is not known. */
  public Boot(long boot, long process) {
    this(boot, process, UNKNOWN);
  }

  /** Whether both describe the same process. */
  public boolean isSameAs(Boot other) {
    return boot == other.boot && process == other.process;
  }
}
