package dev.ordinal.placer.request;

import dev.ordinal.journal.transaction.Limits;
import java.util.List;

/**
 * A demand for {@code count} different candidates.
 *
 * @param <C> a key, or a template for the keys under a machine
 * @param isName whether the candidates are exclusive names
 */
public record Ask<C>(Size size, List<C> candidates, int count, boolean isName) {
  public Ask {
    candidates = candidates.stream().distinct().toList();
    if (candidates.isEmpty()) {
      throw new IllegalArgumentException("a demand needs at least one pool, was none");
    }
    if (isName && !size.isEmpty()) {
      throw new IllegalArgumentException("an exclusive demand has no amounts, was " + size);
    }
    boolean isOpenEnded = !isName && hasPrefix(candidates);
    if (count < 1 || count > Limits.DEMANDS_MAX || (!isOpenEnded && count > candidates.size())) {
      throw new IllegalArgumentException(
          "the demand for %s cannot take %s of its %d candidates; a row holds at most %d"
              .formatted(
                  candidates.getFirst(),
                  Integer.toUnsignedString(count),
                  candidates.size(),
                  Limits.DEMANDS_MAX));
    }
  }

  /** Whether it asks for amounts, and may leave some of its pools out. */
  public boolean hasChoice() {
    return !isName && (candidates.size() > count || hasPrefix(candidates));
  }

  private static boolean hasPrefix(List<?> candidates) {
    return candidates.stream()
        .anyMatch(each -> each instanceof Template template && template.isPrefix());
  }

  /** Such as {@code shares=500 of each of 2 of gpu/{name}/}. */
  @Override
  public String toString() {
    String more = candidates.size() == 1 ? "" : " and %d more".formatted(candidates.size() - 1);
    String where = candidates.getFirst() + more;
    if (isName) {
      return candidates.size() == 1 ? "the name " + where : count + " of the names " + where;
    }
    return count == 1
        ? size + " of " + where
        : "%s of each of %d of %s".formatted(size, count, where);
  }
}
