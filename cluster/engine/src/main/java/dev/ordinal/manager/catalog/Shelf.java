package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A kind of record that the catalog stores without knowing it, such as those of a scheduler. Create
 * yours with {@link #user}: Ordinal uses other names itself, and a later release may use more.
 *
 * @param name the records have the keys {@code ecs/NAME/FOLDER/.../RECORD}
 * @param folders empty for the whole shelf
 */
public record Shelf<T>(String name, Class<T> type, List<String> folders) {
  private static final String USER = "user";

  public Shelf {
    folders = List.copyOf(folders);
  }

  /** The whole shelf. */
  public Shelf(String name, Class<T> type) {
    this(name, type, List.of());
  }

  /** A shelf for your own records, under {@code ecs/user/NAME/}. Ordinal keeps nothing there. */
  public static <T> Shelf<T> user(String name, Class<T> type) {
    return new Shelf<>(USER, type, List.of(name));
  }

  @Internal
  public boolean isOfUser() {
    return name.equals(USER);
  }

  /** As {@link Catalog#on}, but throws if the row is unreadable. */
  @Internal
  public Optional<T> strictly(Catalog seen, String record) {
    return seen.view().get(key(record)).map(row -> seen.documents().require(row, type).value());
  }

  /** Runs {@code read}, which interprets a record. If it fails, the row counts as unreadable. */
  @Internal
  public <R> Optional<R> tolerating(Catalog seen, String record, Supplier<Optional<R>> read) {
    return seen.documents().unreadable().tolerating(() -> prefix() + record, read);
  }

  /**
   * Gives each record with its name to {@code action}, by name.
   *
   * @param unreadable gets the name and the problem of a row that is malformed or in a folder, or
   *     for which {@code action} fails
   */
  @Internal
  public void forEach(
      Catalog seen,
      BiConsumer<String, Versioned<T>> action,
      BiConsumer<String, String> unreadable) {
    int start = prefix().length();
    seen.view()
        .scan(range())
        .forEach(row -> {
          String record = row.key().text().substring(start);
          try {
            action.accept(Keys.checked(record), seen.documents().versioned(row, type));
          } catch (RuntimeException failure) {
            unreadable.accept(record, UnreadableRows.problem(failure));
          }
        });
  }

  /** The order ID of a record's last change, or 0 if it does not exist. */
  @Internal
  public long version(Catalog seen, String record) {
    return seen.view().get(key(record)).map(row -> row.modifiedAt().value()).orElse(0L);
  }

  /** Throws if the name is not valid, or the value has no JSON form that fits into a row. */
  @Internal
  public void checkStorable(String record, @Nullable T value) {
    Key _ = key(record);
    if (value != null) {
      Value _ = Documents.write(value);
    }
  }

  /** Returns the key of a record. */
  @Internal
  public Key key(String record) {
    return Key.of(path() + "/" + Keys.checked(record));
  }

  /** Returns the keys of all records on the shelf and in its folders. */
  @Internal
  public KeyRange range() {
    return KeyRange.prefix(path() + "/");
  }

  private String path() {
    return Keys.path(name, folders.toArray(String[]::new));
  }

  private String prefix() {
    return range().start().text();
  }

  /** The names of its records that begin with {@code prefix}, in order. None is parsed. */
  @Internal
  public Stream<String> names(Catalog seen, String prefix) {
    String start = prefix();
    return seen.view()
        .scan(KeyRange.prefix(start + prefix))
        .map(row -> row.key().text().substring(start.length()));
  }

  /** The part of the shelf in these folders, such as a cluster and a service. */
  public Shelf<T> in(String... more) {
    return new Shelf<>(name, type, Stream.concat(folders.stream(), Stream.of(more)).toList());
  }
}
