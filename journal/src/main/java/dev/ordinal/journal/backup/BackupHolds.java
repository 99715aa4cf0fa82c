package dev.ordinal.journal.backup;

import dev.ordinal.journal.retention.Hold;
import dev.ordinal.journal.state.Head;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** The holds with which backups keep the past that they still need. */
public final class BackupHolds {
  /** Begins their names. */
  public static final String PREFIX = "backup/";

  /** Replaced versions take about as much space as the records, so this is half of the quota. */
  private static final long QUOTA_SHARE = 4;

  private BackupHolds() {}

  /** The live one that keeps the most; null if there is none. */
  public static @Nullable Hold lowest(Head head) {
    return head.floorDecision().retention().holds().stream()
        .filter(hold -> hold.name().startsWith(PREFIX))
        .min(Comparator.comparingLong(Hold::order))
        .orElse(null);
  }

  /** How many following backups have a live one. The hold of a base has a second slash. */
  public static long followers(Head head) {
    return head.floorDecision().retention().holds().stream()
        .map(Hold::name)
        .filter(name -> name.startsWith(PREFIX) && name.indexOf('/', PREFIX.length()) < 0)
        .count();
  }

  /** The most bytes of records that one of them may keep. */
  public static long bytesMax(long quotaBytes) {
    return quotaBytes / QUOTA_SHARE;
  }
}
