package dev.ordinal.common;

/** Decides which characters of a text are visible and have no side effect on a terminal. */
final class Visibility {
  private static final int ZERO_WIDTH_NON_JOINER = 0x200C;
  private static final int ZERO_WIDTH_JOINER = 0x200D;
  private static final int PICTURE_SELECTOR = 0xFE0F;

  /** Letters by their category, but without ink: fillers, the empty Braille cell, selectors. */
  private static final String BLANK_LETTERS =
      "\u034F\u115F\u1160\u17B4\u17B5\u180B\u180C\u180D\u180F\u2800\u3164\uFFA0";

  /** Signs of Indic scripts after which a joiner chooses the shape of the next letter. */
  private static final String VIRAMAS =
      "\u094D\u09CD\u0A4D\u0ACD\u0B4D\u0BCD\u0C4D\u0CCD\u0D4D\u0DCA";

  /** Arabic letters that never join the next one, so that nothing between them is seen. */
  private static final String UNJOINED =
      "\u0621\u0622\u0623\u0624\u0625\u0627\u0629\u062F\u0630"
          + "\u0631\u0632\u0648\u0671\u0688\u0691\u0698\u06C0\u06D2\u06D5";

  private Visibility() {}

  static boolean isSeen(int[] letters, int i) {
    int letter = letters[i];
    if (letter >= ' ' && letter < 0x7F) {
      return true;
    }
    if (letter == ZERO_WIDTH_JOINER
        || letter == ZERO_WIDTH_NON_JOINER
        || letter == PICTURE_SELECTOR) {
      return i > 0 && shapes(letter, letters[i - 1], i + 1 < letters.length ? letters[i + 1] : 0);
    }
    return switch (Character.getType(letter)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.PRIVATE_USE,
          Character.UNASSIGNED,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          false;
      case Character.SPACE_SEPARATOR -> letter == '\u3000';
      case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK ->
          i > 0 && !isSelector(letter) && BLANK_LETTERS.indexOf(letter) < 0;
      default -> BLANK_LETTERS.indexOf(letter) < 0;
    };
  }

  /** Whether an invisible character changes how its neighbours look (RFC 5892, A.1 and A.2). */
  private static boolean shapes(int joiner, int before, int after) {
    if (joiner == PICTURE_SELECTOR) {
      return isPicture(before) || (after == 0x20E3 && before < 0x7F);
    }
    if (VIRAMAS.indexOf(before) >= 0) {
      return true;
    }
    return joiner == ZERO_WIDTH_JOINER
        ? isPicture(after) && (isPicture(before) || before == PICTURE_SELECTOR)
        : isArabic(before) && isArabic(after) && UNJOINED.indexOf(before) < 0;
  }

  private static boolean isPicture(int letter) {
    int type = Character.getType(letter);
    return letter > 0x7F && (type == Character.OTHER_SYMBOL || type == Character.MODIFIER_SYMBOL);
  }

  private static boolean isArabic(int letter) {
    return Character.isLetter(letter)
        && Character.UnicodeScript.of(letter) == Character.UnicodeScript.ARABIC;
  }

  private static boolean isSelector(int letter) {
    return (letter >= 0xFE00 && letter <= 0xFE0F) || (letter >= 0xE0100 && letter <= 0xE01EF);
  }
}
