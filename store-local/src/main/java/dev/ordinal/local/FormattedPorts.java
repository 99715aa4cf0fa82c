package dev.ordinal.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ports of a local store are fixed when it is formatted or restored. */
public final class FormattedPorts {
  /** A replica keeps the members' addresses in the syntax of {@code --members}. */
  private static final Pattern FIRST_CLIENT_PORT = Pattern.compile("^1=[^/,]+/[^,]+:(\\d+)\\b");

  private FormattedPorts() {}

  /**
   * Refuses a store in {@code data} whose first replica would not listen on {@code port}.
   *
   * @param option the option that gave the port
   * @throws IllegalArgumentException if the store has another port
   */
  public static void require(Path data, String option, int port) throws IOException {
    Path members = data.resolve("node-1").resolve("members");
    if (!Files.exists(members)) {
      return;
    }
    Matcher first = FIRST_CLIENT_PORT.matcher(Files.readString(members));
    if (first.find() && !first.group(1).equals(Integer.toString(port))) {
      throw new IllegalArgumentException(
          "the store in %s cannot move to port %d; give %s %s, or another folder with --data"
              .formatted(data, port, option, first.group(1)));
    }
  }
}
