package dev.ordinal.placer.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordinal.journal.pool.PoolLabels;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Bytes with placeholders for a machine. Each byte is one character of Latin-1 here.
 *
 * @param texts what stands before each placeholder, and after the last
 * @param placeholders without their braces
 */
public record Template(List<String> texts, List<String> placeholders) {
  private static final String MACHINE = "machine";
  private static final String NAME = "name";
  private static final String LABEL = "label:";
  private static final int PLACEHOLDERS_MAX = 16;
  private static final Pattern SPECIAL = Pattern.compile("\\{\\{|\\{([a-z][^{}]{0,80})(}?)");

  /** What fills the placeholders. */
  public interface Subject {
    Key key();

    /** The length of the prefix that makes it a machine. */
    int prefixLength();

    PoolLabels labels();
  }

  public static Template parse(byte[] bytes) {
    List<String> texts = new ArrayList<>();
    List<String> placeholders = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    Matcher special = SPECIAL.matcher(new String(bytes, ISO_8859_1));
    while (special.find()) {
      String name = special.group(1);
      special.appendReplacement(text, name == null ? "{" : "");
      if (name != null) {
        requireKnown(special, name);
        texts.add(text.toString());
        placeholders.add(name);
        text.setLength(0);
      }
    }
    if (placeholders.size() > PLACEHOLDERS_MAX) {
      throw new IllegalArgumentException(
          "a template has at most %d placeholders, but had %d"
              .formatted(PLACEHOLDERS_MAX, placeholders.size()));
    }
    texts.add(special.appendTail(text).toString());
    return new Template(List.copyOf(texts), List.copyOf(placeholders));
  }

  private static void requireKnown(Matcher special, String name) {
    boolean isKnown =
        name.equals(MACHINE)
            || name.equals(NAME)
            || (name.startsWith(LABEL) && Selector.isWord(name.substring(LABEL.length())));
    if (!isKnown || special.group(2).isEmpty()) {
      throw new IllegalArgumentException(
          ("'%s' is not a placeholder; use {machine}, {name} or {label:NAME}, or write {{ for a"
                  + " brace")
              .formatted(key(special.group())));
    }
  }

  /** Null if {@code machine} lacks one of the {@link #labels}. */
  public @Nullable Key on(Subject machine) {
    StringBuilder text = new StringBuilder(texts.getFirst());
    for (int i = 0; i < placeholders.size(); i++) {
      String filled = fill(placeholders.get(i), machine);
      if (filled == null) {
        return null;
      }
      text.append(filled).append(texts.get(i + 1));
    }
    return key(text.toString());
  }

  private static @Nullable String fill(String placeholder, Subject machine) {
    if (placeholder.startsWith(LABEL)) {
      return machine.labels().get(placeholder.substring(LABEL.length()));
    }
    byte[] key = machine.key().bytes();
    int from = placeholder.equals(NAME) ? machine.prefixLength() : 0;
    return new String(key, from, key.length - from, ISO_8859_1);
  }

  /** The labels that a machine needs for it. */
  public List<String> labels() {
    return placeholders.stream()
        .filter(each -> each.startsWith(LABEL))
        .map(each -> each.substring(LABEL.length()))
        .toList();
  }

  /** Prefixes that cover what it gives for any machine under {@code prefixes}. */
  public List<Key> roots(List<Key> prefixes) {
    String start = texts.getFirst();
    return placeholders.isEmpty() || !placeholders.getFirst().equals(MACHINE)
        ? List.of(key(start))
        : prefixes.stream().map(each -> key(start + new String(each.bytes(), ISO_8859_1))).toList();
  }

  /** The same template without the text after its last placeholder. */
  public Template stem() {
    List<String> shorter = new ArrayList<>(texts);
    shorter.set(placeholders.size(), "");
    return new Template(List.copyOf(shorter), placeholders);
  }

  /** Whether it ends with a slash. */
  public boolean isPrefix() {
    return texts.getLast().endsWith("/");
  }

  /** The estimated heap size. */
  public long bytes() {
    return 96 + texts.stream().mapToLong(text -> 96 + text.length()).sum();
  }

  private static Key key(String text) {
    return Key.wrap(text.getBytes(ISO_8859_1));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(texts.getFirst());
    for (int i = 0; i < placeholders.size(); i++) {
      text.append('{').append(placeholders.get(i)).append('}').append(texts.get(i + 1));
    }
    return key(text.toString()).toString();
  }
}
