package dev.ordinal.agent.runtime;

import dev.ordinal.manager.model.MachineFault;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Why a pull has failed.
 *
 * @param fault null: the image is to blame, or the task's credentials
 */
record PullFailure(String cause, @Nullable MachineFault fault) {
  // The engine passes these on only as words. Each has a space, which no name of an image has.
  private static final Pattern OF_DISK =
      Pattern.compile("no space left on device|disk quota exceeded|read-only file system");

  private static final Pattern OF_SILENCE =
      Pattern.compile(
          String.join(
              "|",
              "connection (refused|reset|timed out)",
              "(i/o|handshake) timeout|timeout (exceeded|awaiting)|deadline exceeded",
              "no route to host|network is unreachable|(unexpected|:) eof$",
              "server misbehaving|temporary failure in name resolution",
              "toomanyrequests: |too many requests",
              "(status|status code|:) 5\\d\\d( |$)"));

  /** Judges the engine's answer. A registry that says no, or does not exist, is no fault. */
  static PullFailure of(Engine.Refused refused) {
    String cause = String.valueOf(refused.getMessage());
    String words = refused.isOfName() ? "" : cause.toLowerCase(Locale.ROOT);
    if (OF_DISK.matcher(words).find()) {
      return new PullFailure(cause, MachineFault.MISMATCH);
    }
    return new PullFailure(cause, OF_SILENCE.matcher(words).find() ? MachineFault.REGISTRY : null);
  }

  /** Whether the disk was full. */
  boolean lacksSpace() {
    return MachineFault.MISMATCH.equals(fault) && !cause.contains("read-only file system");
  }
}
