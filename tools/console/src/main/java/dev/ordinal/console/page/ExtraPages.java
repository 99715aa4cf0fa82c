package dev.ordinal.console.page;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.console.source.Sources;
import java.util.Optional;

/** What a console shows beside the pages of the store. The defaults add nothing. */
public interface ExtraPages {
  ExtraPages NONE = new ExtraPages() {};

  /** Adds their requests. Their background work must run on {@code sources}, and end with them. */
  default void addTo(PageTable pages, Sources sources) {}

  /** The elements of the HTML head that start the pages. Their script calls {@code app.js}. */
  default String head() {
    return "<script type=\"module\" src=\"/main.js\"></script>";
  }

  /** Their client, which the console then uses too, and leaves open. */
  default Optional<OrdinalClient> client() {
    return Optional.empty();
  }

  /** Whether they have credentials, which the console must not lend to everybody. */
  default boolean hasCredentials() {
    return false;
  }
}
