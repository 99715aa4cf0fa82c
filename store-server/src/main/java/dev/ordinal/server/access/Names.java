package dev.ordinal.server.access;

import dev.ordinal.journal.transaction.Key;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Validates the names that users choose: roles, identities, key IDs, issuers and audiences. */
public final class Names {
  public static final int BYTES_MAX = 512;

  /** What {@link #isValid} asks for, in the words of an error. */
  public static final String FORM = "printable text of 1 to " + BYTES_MAX + " bytes";

  private static final Pattern ROLE = Pattern.compile("[A-Za-z0-9_.-]{1,64}");

  private Names() {}

  /** Whether {@code name} has 1 to 64 letters, digits, '-', '_' or '.'. */
  public static boolean isRole(String name) {
    return ROLE.matcher(name).matches();
  }

  /** Whether {@code text} can be printed, and can be part of the name of a row. */
  public static boolean isValid(String text) {
    return !text.isBlank()
        && text.getBytes(StandardCharsets.UTF_8).length <= BYTES_MAX
        && text.codePoints()
            .noneMatch(
                c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
  }

  /** Any {@code text} in quotes, escaped and shortened if it is not valid. */
  public static String quoted(String text) {
    return "'" + (isValid(text) ? text : Key.of(text)) + "'";
  }
}
