package dev.ordinal.manager.catalog;

import dev.ordinal.client.Group;

/** The new version of a record that another client of the store keeps. */
public record RecordUpdate<T>(Shelf<T> shelf, String name, T value) {
  /**
   * Writes the record as part of a transaction, which is refused if the record has changed since
   * the snapshot.
   */
  Group group() {
    return Group.builder().put(Keys.on(shelf, name), Documents.write(value)).build();
  }
}
