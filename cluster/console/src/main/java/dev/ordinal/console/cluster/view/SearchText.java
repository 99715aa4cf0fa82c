package dev.ordinal.console.cluster.view;

import java.util.Locale;

/** What a viewer has typed to find names. Letter case and surrounding spaces do not matter. */
public record SearchText(String lowerCase) {
  public SearchText {
    lowerCase = lowerCase.strip().toLowerCase(Locale.ROOT);
  }

  /** An empty text is in every name. */
  public boolean isIn(String name) {
    return lowerCase.isEmpty() || name.toLowerCase(Locale.ROOT).contains(lowerCase);
  }
}
