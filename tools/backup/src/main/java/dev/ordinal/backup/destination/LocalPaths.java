package dev.ordinal.backup.destination;

import dev.ordinal.backup.error.BackupException.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Refuses a path that was plainly meant as something else, before it becomes a local folder. */
public final class LocalPaths {
  /** A scheme or a host with its colon, a user, a Windows share, or the host of a bucket. */
  private static final Pattern REMOTE =
      Pattern.compile("(?i)^[^/]*:|://|^[^/]+@[^/]+/|^\\\\|^s3;?//|^[^/]+\\.amazonaws\\.com(/|$)");

  /** The colons in a name such as {@code ordinal-2026-12-29T04:19:21+01:00}. */
  private static final Pattern TIME_OF_DAY =
      Pattern.compile("(?<=\\d[T_ +-])\\d\\d(:\\d\\d){1,2}(?!\\d)");

  private static final Pattern SHARE = Pattern.compile("^/(/[^/]+)/");

  private LocalPaths() {}

  /** Whether {@code text} names another machine, or a home that no shell has expanded. */
  static boolean looksRemote(String text) {
    // A script may well join "/" and "/mnt/backup".
    Matcher share = SHARE.matcher(text);
    return REMOTE.matcher(TIME_OF_DAY.matcher(text).replaceAll("")).find()
        || text.startsWith("~")
        || (share.find() && !Files.isDirectory(Path.of(share.group(1))));
  }

  /** Checks the value of an option that takes only a folder. */
  public static void require(String option, @Nullable Path folder) {
    if (folder != null && looksRemote(folder.toString())) {
      throw Kind.INVALID.of(
          "%s needs a folder of this machine, was '%s'; if it is one, begin it with ./",
          option, folder);
    }
  }
}
