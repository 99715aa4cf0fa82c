package dev.ordinal.terminal;

import dev.ordinal.common.Printable;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A text table whose columns fit their content; numbers are right-aligned. A long table can be
 * printed in parts, which keep the columns of the first.
 */
public final class Table {
  private static final String GAP = "  ";

  /** The width that every terminal has. */
  private static final int COLUMNS_USUAL = 80;

  /** Text columns are never truncated below this width. */
  private static final int CELL_MIN = 8;

  private static final String CUT = "…";

  /** Scripts whose letters take two columns of a terminal. */
  private static final Set<Character.UnicodeScript> WIDE =
      EnumSet.of(
          Character.UnicodeScript.HAN,
          Character.UnicodeScript.HANGUL,
          Character.UnicodeScript.HIRAGANA,
          Character.UnicodeScript.KATAKANA);

  private final List<String> names;
  private final List<List<String>> rows = new ArrayList<>();
  private final int[] widths;
  private boolean @Nullable [] numbers;
  private int numbersFrom = Integer.MAX_VALUE;

  public Table(String... names) {
    this.names = List.of(names);
    this.widths = new int[names.length];
  }

  /** Treats this column, from 0, and all later ones as numbers, even if they have units. */
  public Table withNumbersFrom(int column) {
    numbersFrom = column;
    return this;
  }

  /** One cell a column, shown by {@code toString}. */
  public Table row(Object... cells) {
    if (cells.length != names.size()) {
      throw new IllegalArgumentException(
          "%d cells for %d columns %s".formatted(cells.length, names.size(), names));
    }
    List<String> row = new ArrayList<>(cells.length);
    for (Object cell : cells) {
      row.add(text(cell));
    }
    rows.add(row);
    return this;
  }

  /** How many rows {@link #text} would print. */
  public int size() {
    return rows.size();
  }

  /**
   * Formats the rows added since the last call, without a final line break. The first call includes
   * the header. On a terminal, long cells are truncated instead of wrapped.
   */
  public String text() {
    boolean[] right = numbers;
    List<List<String>> lines = new ArrayList<>();
    if (right == null) {
      right = numberColumns();
      numbers = right;
      lines.add(names);
    }
    lines.addAll(rows);
    rows.clear();
    for (int column = 0; column < widths.length; column++) {
      int here = column;
      widths[column] =
          lines.stream().mapToInt(row -> width(row.get(here))).reduce(widths[column], Math::max);
    }
    boolean[] aligned = right;
    int[] shown = total(widths) <= COLUMNS_USUAL ? widths : fitting(Screen.columns(), right);
    return lines.stream()
        .map(row -> line(row, shown, aligned))
        .collect(Collectors.joining(System.lineSeparator()));
  }

  private boolean[] numberColumns() {
    boolean[] found = new boolean[names.size()];
    for (int column = 0; column < found.length; column++) {
      int here = column;
      found[column] =
          column >= numbersFrom
              || (!rows.isEmpty() && rows.stream().allMatch(row -> looksLikeNumber(row.get(here))));
    }
    return found;
  }

  /** Shrinks the widest text columns until a line fits into {@code columns}. */
  private int[] fitting(int columns, boolean[] numbers) {
    int[] shown = widths.clone();
    while (total(shown) > columns) {
      int widest =
          IntStream.range(0, shown.length)
              .filter(column -> !numbers[column] && shown[column] > CELL_MIN)
              .reduce(
                  -1, (most, column) -> most >= 0 && shown[most] > shown[column] ? most : column);
      if (widest < 0) {
        return shown;
      }
      shown[widest]--;
    }
    return shown;
  }

  private static int total(int[] widths) {
    return IntStream.of(widths).sum() + GAP.length() * (widths.length - 1);
  }

  private static String text(Object cell) {
    return switch (cell) {
      case Long number -> String.format(Locale.ROOT, "%,d", number);
      case Integer number -> String.format(Locale.ROOT, "%,d", number);
      default -> Printable.line(cell.toString());
    };
  }

  private static String line(List<String> row, int[] widths, boolean[] numbers) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < widths.length; column++) {
      String cell = cut(row.get(column), widths[column]);
      String pad = " ".repeat(widths[column] - width(cell));
      line.append(column == 0 ? "" : GAP).append(numbers[column] ? pad + cell : cell + pad);
    }
    return line.toString().stripTrailing();
  }

  private static String cut(String cell, int width) {
    if (width(cell) <= width) {
      return cell;
    }
    int end = cell.length();
    while (width(cell.substring(0, end)) >= width) {
      end = cell.offsetByCodePoints(end, -1);
    }
    return cell.substring(0, end) + CUT;
  }

  /** How many columns of a terminal it takes. */
  private static int width(String cell) {
    return cell.codePoints()
        .map(letter ->
            switch (Character.getType(letter)) {
              case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.FORMAT -> 0;
              default -> isWide(letter) ? 2 : 1;
            })
        .sum();
  }

  /** East Asian letters, their punctuation, fullwidth forms and emoji (Unicode annex 11). */
  private static boolean isWide(int letter) {
    Character.UnicodeBlock block = Character.UnicodeBlock.of(letter);
    if (Character.UnicodeBlock.HALFWIDTH_AND_FULLWIDTH_FORMS.equals(block)) {
      return letter <= 0xFF60 || (letter >= 0xFFE0 && letter <= 0xFFE6);
    }
    // Two regional indicators make one flag.
    boolean isHalfOfFlag = letter >= 0x1F1E6 && letter <= 0x1F1FF;
    return WIDE.contains(Character.UnicodeScript.of(letter))
        || Character.UnicodeBlock.CJK_SYMBOLS_AND_PUNCTUATION.equals(block)
        || Character.UnicodeBlock.KATAKANA.equals(block)
        || (Character.isEmojiPresentation(letter) && !isHalfOfFlag);
  }

  private static boolean looksLikeNumber(String cell) {
    return cell.equals("-")
        || (!cell.isEmpty()
            && Character.isDigit(cell.charAt(cell.length() - 1))
            && cell.chars().allMatch(c -> Character.isDigit(c) || ",.-+".indexOf(c) >= 0));
  }
}
