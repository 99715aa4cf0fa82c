package dev.ordinal.manager.catalog;

/** The new version of a record that another client of the store keeps. */
public record RecordUpdate<T>(Shelf<T> shelf, String name, T value) {
  void writeTo(Draft draft) {
    draft.put(shelf, name, value);
  }
}
