package dev.ordinal.placer.request;

import dev.ordinal.journal.pool.PoolLabels;
import dev.ordinal.journal.transaction.Key;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Conditions on a machine's labels, which must all hold. */
public record Selector(List<Term> terms) {
  public static final Selector ANY = new Selector(List.of());

  private static final int BYTES_MAX = 4096;
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9._/-]{1,63}");
  private static final Pattern TERM =
      Pattern.compile("(!?)([^!=]*+)(?:(!?)=(.*))?", Pattern.DOTALL);

  /**
   * One condition.
   *
   * @param values those that the label may have; empty: any
   * @param isNegated whether it holds if the label has none of them
   */
  public record Term(String label, List<String> values, boolean isNegated) {
    boolean holds(PoolLabels labels) {
      String value = labels.get(label);
      return (value != null && (values.isEmpty() || values.contains(value))) != isNegated;
    }

    @Override
    public String toString() {
      String not = isNegated ? "!" : "";
      return values.isEmpty() ? not + label : label + not + "=" + String.join("|", values);
    }
  }

  /** Reads a text such as {@code zone=a|b, gpu, !spot}. */
  public static Selector parse(String text) {
    if (text.length() > BYTES_MAX) {
      throw new IllegalArgumentException(
          "a selector has at most %d characters, but had %d".formatted(BYTES_MAX, text.length()));
    }
    return text.isBlank()
        ? ANY
        : new Selector(Stream.of(text.split(",", -1)).map(Selector::term).toList());
  }

  private static Term term(String text) {
    Matcher parts = TERM.matcher(text.strip());
    if (parts.matches()) {
      String label = parts.group(2).strip();
      boolean isAbsence = !parts.group(1).isEmpty();
      if (parts.group(4) == null && isWord(label)) {
        return new Term(label, List.of(), isAbsence);
      }
      List<String> values =
          Stream.of(Objects.toString(parts.group(4), "").split("\\|", -1))
              .map(String::strip)
              .toList();
      if (!isAbsence && isWord(label) && values.stream().allMatch(Selector::isWord)) {
        return new Term(label, values, "!".equals(parts.group(3)));
      }
    }
    throw new IllegalArgumentException(
        ("'%s' is not a term of a selector; write zone=a, zone=a|b, zone!=a, gpu or !gpu, with"
                + " commas between the terms")
            .formatted(Key.of(text.strip())));
  }

  /** Whether a label may have this name or value. */
  static boolean isWord(String text) {
    return WORD.matcher(text).matches();
  }

  /** Throws unless {@code name} is empty, or a label or a dimension may have it. */
  static void requireName(String what, String name) {
    if (!name.isEmpty() && !isWord(name)) {
      throw new IllegalArgumentException(
          "%s must have 1 to 63 ASCII letters, digits or ._/-, but was '%s'"
              .formatted(what, Key.of(name)));
    }
  }

  public boolean matches(PoolLabels labels) {
    for (int i = 0; i < terms.size(); i++) {
      if (!terms.get(i).holds(labels)) {
        return false;
      }
    }
    return true;
  }

  /** The same for machines that also have these labels. */
  Selector requiring(List<String> labels) {
    Stream<Term> more = labels.stream().map(label -> new Term(label, List.of(), false));
    return new Selector(Stream.concat(terms.stream(), more).distinct().toList());
  }

  @Override
  public String toString() {
    return terms.stream().map(Term::toString).collect(Collectors.joining(","));
  }
}
