package dev.ordinal.terminal;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/**
 * Suggests a correction for a typo. Picocli's own suggestions miss transposed letters, as in {@code
 * gte}.
 */
public final class Nearest {
  private Nearest() {}

  /** The one of {@code words} with the fewest typing mistakes to {@code typed}, if they are few. */
  public static Optional<String> to(String typed, Collection<String> words) {
    return words.stream()
        .filter(word -> mistakes(typed, word) <= Math.max(1, word.length() / 3))
        .min(Comparator.comparingInt(word -> mistakes(typed, word)));
  }

  /** The edit distance, counting insertions, deletions, substitutions and transpositions. */
  private static int mistakes(String typed, String word) {
    int[][] least = new int[typed.length() + 1][word.length() + 1];
    for (int i = 0; i <= typed.length(); i++) {
      for (int j = 0; j <= word.length(); j++) {
        if (i == 0 || j == 0) {
          least[i][j] = i + j;
          continue;
        }
        int other = typed.charAt(i - 1) == word.charAt(j - 1) ? 0 : 1;
        least[i][j] =
            Math.min(least[i - 1][j - 1] + other, Math.min(least[i - 1][j], least[i][j - 1]) + 1);
        if (i > 1
            && j > 1
            && typed.charAt(i - 1) == word.charAt(j - 2)
            && typed.charAt(i - 2) == word.charAt(j - 1)) {
          least[i][j] = Math.min(least[i][j], least[i - 2][j - 2] + 1);
        }
      }
    }
    return least[typed.length()][word.length()];
  }
}
