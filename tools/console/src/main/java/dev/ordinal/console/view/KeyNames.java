package dev.ordinal.console.view;

import dev.ordinal.client.Key;
import dev.ordinal.common.Printable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keys as pages and links write them: text, with {@code \xNN} for bytes that are not visible. */
public final class KeyNames {
  private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");

  private KeyNames() {}

  public static String of(Key key) {
    return Printable.of(key.toBytes());
  }

  /** The key that {@link #of} wrote; empty for the empty text, which as a prefix means all keys. */
  public static Optional<Key> parse(String name) {
    if (name.isEmpty()) {
      return Optional.empty();
    }
    ByteBuffer bytes = ByteBuffer.allocate(name.getBytes(StandardCharsets.UTF_8).length);
    Matcher escapes = ESCAPE.matcher(name);
    int done = 0;
    while (escapes.find()) {
      bytes.put(name.substring(done, escapes.start()).getBytes(StandardCharsets.UTF_8));
      bytes.put((byte) HexFormat.fromHexDigits(escapes.group(1)));
      done = escapes.end();
    }
    bytes.put(name.substring(done).getBytes(StandardCharsets.UTF_8));
    return Optional.of(Key.of(Arrays.copyOf(bytes.array(), bytes.position())));
  }
}
