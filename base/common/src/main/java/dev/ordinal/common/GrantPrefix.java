package dev.ordinal.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The prefix of a grant, in which {@code {identity}} stands for the caller's name.
 *
 * <p>The name fills a whole part between slashes, and has no slash itself. So one grant never gives
 * two identities the same key. Directly before the word, two opening braces stand for one.
 */
public final class GrantPrefix {
  public static final String IDENTITY = "{identity}";

  private static final String ANONYMOUS = "*";
  private static final String WORD = "identity}";
  private static final Pattern BRACES = Pattern.compile("(?<!\\{)(\\{++)identity\\}");

  /** The fixed texts around the names, with a character for each byte. */
  private final List<String> parts;

  private GrantPrefix(List<String> parts) {
    this.parts = List.copyOf(parts);
  }

  /** Reads a prefix as a grant has it. */
  public static GrantPrefix parse(byte[] written) {
    String text = new String(written, ISO_8859_1);
    if (!text.contains(WORD)) {
      return new GrantPrefix(List.of(text));
    }
    List<String> parts = new ArrayList<>();
    StringBuilder part = new StringBuilder();
    int done = 0;
    for (Matcher found = BRACES.matcher(text); found.find(); done = found.end()) {
      int braces = found.group(1).length();
      part.append(text, done, found.start()).repeat('{', braces / 2);
      if (braces % 2 == 0) {
        part.append(WORD);
      } else {
        parts.add(part.toString());
        part.setLength(0);
      }
    }
    parts.add(part.append(text, done, text.length()).toString());
    return new GrantPrefix(parts);
  }

  /** Writes the prefix that stands for exactly these bytes, whoever calls. */
  public static byte[] quoted(byte[] literal) {
    return BRACES.matcher(new String(literal, ISO_8859_1)).replaceAll("$1$0").getBytes(ISO_8859_1);
  }

  public boolean hasIdentity() {
    return parts.size() > 1;
  }

  /** Whether it has no name, or has one as a whole part after a slash. Otherwise it is void. */
  public boolean isValid() {
    return !hasIdentity()
        || (parts.size() == 2
            && parts.getFirst().endsWith("/")
            && (endsWithIdentity() || parts.getLast().startsWith("/")));
  }

  /** If so, it covers the key of that name and the keys in its folder, but no longer name. */
  public boolean endsWithIdentity() {
    return hasIdentity() && parts.getLast().isEmpty();
  }

  /** The bytes before the name, with which every covered key begins. */
  public byte[] beginning() {
    return parts.getFirst().getBytes(ISO_8859_1);
  }

  /** The prefix that it covers for {@code identity}; empty if it gives that caller nothing. */
  public Optional<byte[]> prefixFor(String identity) {
    if (!hasIdentity()) {
      return Optional.of(beginning());
    }
    return filled(identity, endsWithIdentity() ? "/" : parts.getLast());
  }

  /** The one key that it covers beside {@link #prefixFor}, if it ends with the name. */
  public Optional<byte[]> keyFor(String identity) {
    return endsWithIdentity() ? filled(identity, "") : Optional.empty();
  }

  /** Whether it covers, for every caller, all that {@code other} covers for that caller. */
  public boolean covers(GrantPrefix other) {
    if (!hasIdentity()) {
      return other.parts.getFirst().startsWith(parts.getFirst());
    }
    return other.hasIdentity()
        && other.parts.getFirst().equals(parts.getFirst())
        && other.parts.getLast().startsWith(parts.getLast());
  }

  private Optional<byte[]> filled(String identity, String end) {
    if (identity.equals(ANONYMOUS) || !isValid()) {
      return Optional.empty();
    }
    byte[] name = identity.replace("%", "%25").replace("/", "%2F").getBytes(UTF_8);
    return Optional.of(
        (parts.getFirst() + new String(name, ISO_8859_1) + end).getBytes(ISO_8859_1));
  }
}
