package dev.ordinal.manager.waiting;

import dev.ordinal.manager.model.Moment;
import java.util.Locale;

/**
 * The stored reason why one item waits.
 *
 * @param name of the item; {@code OWNER/NAME} for one of a set, such as a scheduler's wishes
 */
public record Waiting(
    String cluster, Kind kind, String name, Moment recordedAt, WaitReason reason) {
  /** In a busy cluster the numbers change with every task. That must not cause a commit each. */
  public static final long REFRESH_MILLIS = 30_000;

  /** Whose reasons are stored. That of a job changes with its whole queue, so it is computed. */
  public enum Kind {
    SERVICE,

    /** An environment of Blox. */
    DAEMON,
    WISH;

    /** The name in keys and commands. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Whether this record differs enough from the stored one to be written. */
  public boolean supersedes(Waiting stored) {
    boolean isDue = recordedAt.millis() - stored.recordedAt.millis() >= REFRESH_MILLIS;
    return isDue ? !reason.equals(stored.reason) : !reason.isLike(stored.reason);
  }
}
