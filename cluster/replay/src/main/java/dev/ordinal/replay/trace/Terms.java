package dev.ordinal.replay.trace;

import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.TaskLimits;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How the work of one row of a trace is submitted.
 *
 * @param count this many equal tasks start together
 * @param share null: the default of its scheduler
 * @param precedence null: likewise
 * @param limitSeconds how long each attempt may run; null: that is not known
 * @param showsDuration whether a custom scheduler learns its true duration, unless a tag has
 *     another
 */
public record Terms(
    int count,
    @Nullable String share,
    @Nullable Integer precedence,
    @Nullable Long limitSeconds,
    List<Tag> tags,
    boolean showsDuration) {
  public static final Terms PLAIN = new Terms(1, null, null, null);

  /** The longest limit that a task can have. */
  public static final long LIMIT_SECONDS_MAX = TaskLimits.SECONDS_MAX;

  private static final Pattern NOT_IN_SHARES = Pattern.compile("[^A-Za-z0-9_-]");
  private static final int SHARE_LENGTH_MAX = 100;

  public Terms {
    tags = List.copyOf(tags);
  }

  /** Without tags. */
  public Terms(
      int count,
      @Nullable String share,
      @Nullable Integer precedence,
      @Nullable Long limitSeconds) {
    this(count, share, precedence, limitSeconds, List.of(), true);
  }

  /** Returns the name of the share of a team, whose name is any text; null if that is empty. */
  public static @Nullable String shareOf(String team) {
    String name = NOT_IN_SHARES.matcher(team).replaceAll("_");
    return name.isEmpty() ? null : name.substring(0, Math.min(name.length(), SHARE_LENGTH_MAX));
  }

  Terms limitedTo(@Nullable Long seconds) {
    return new Terms(count, share, precedence, seconds, tags, showsDuration);
  }

  public Terms tagged(List<Tag> others) {
    return new Terms(count, share, precedence, limitSeconds, others, showsDuration);
  }

  /** Returns how long each attempt may run, or {@link Trace#NEVER}. */
  public long limitMillis() {
    return limitSeconds == null ? Trace.NEVER : Duration.ofSeconds(limitSeconds).toMillis();
  }
}
