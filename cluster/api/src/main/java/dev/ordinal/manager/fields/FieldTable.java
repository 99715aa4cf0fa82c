package dev.ordinal.manager.fields;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Says for every operation and request field of an API whether it works, is kept or is refused. It
 * is read from the text files of this package, whose lines are:
 *
 * <pre>
 * section TITLE                      a heading in the manual
 * operation NAME...                  the rows below are fields of these operations
 * report NAME...                     likewise, for calls of agents
 * object NAME...                     likewise, for objects inside requests
 * unsupported NAME... | WHY          refused operations
 * SUPPORT FIELD[:OBJECT]... | NOTE   a row; the note is optional
 * </pre>
 *
 * <p>Everything inside a kept or refused field is kept or refused with it.
 */
public final class FieldTable {
  public static final FieldTable ECS = new FieldTable(List.of("definitions", "services", "tasks"));
  public static final FieldTable BATCH = new FieldTable(List.of("batch"));

  private final List<Row> rows = new ArrayList<>();
  private final SortedMap<String, Owner> owners = new TreeMap<>();

  /** What happens to a field. */
  public enum Support {
    WORKS,
    /** It is stored and returned, and has no effect. */
    KEPT,
    /** A request with it is refused, unless its value is neutral. */
    REFUSED,
    /** It is not in the service model, but clients send it. */
    EXTRA,
    /** It is dropped: no description has a place for it, and an agent must not be refused. */
    IGNORED
  }

  /** What has fields. */
  public enum Kind {
    OPERATION,
    /** An operation that agents call. Unknown fields pass, as an agent repeats a refused call. */
    REPORT,
    OBJECT,
    /** A refused operation. */
    UNSUPPORTED
  }

  /**
   * A field.
   *
   * @param object the name of the object that it holds, alone or in a list; null: none
   */
  public record Field(String name, Support support, @Nullable String object, String note) {}

  /** An operation or object, and its fields by name. {@code note} says why it is refused. */
  public record Owner(String name, Kind kind, SortedMap<String, Field> fields, String note) {}

  /** A line of the table. That of refused operations has no fields. */
  public record Row(
      String section, List<String> owners, List<Field> fields, Support support, String note) {}

  private FieldTable(List<String> files) {
    files.forEach(file -> read(text(file + ".txt")));
    owners.replaceAll((name, owner) ->
        new Owner(
            name, owner.kind(), Collections.unmodifiableSortedMap(owner.fields()), owner.note()));
  }

  /** In the order of the files. */
  public List<Row> rows() {
    return Collections.unmodifiableList(rows);
  }

  /** All operations and objects, by name. */
  public SortedMap<String, Owner> owners() {
    return Collections.unmodifiableSortedMap(owners);
  }

  private void read(String text) {
    String section = "";
    List<Owner> block = List.of();
    for (String line : text.lines().filter(each -> each.matches("[a-z].*")).toList()) {
      String[] halves = line.split(" \\| ", 2);
      String note = halves.length > 1 ? halves[1] : "";
      List<String> words = List.of(halves[0].split(" +"));
      String keyword = words.getFirst().toUpperCase(Locale.ROOT);
      List<String> names = words.subList(1, words.size());
      switch (keyword) {
        case "SECTION" -> section = String.join(" ", names);
        case "OPERATION", "REPORT", "OBJECT" -> block = declare(names, Kind.valueOf(keyword), "");
        case "UNSUPPORTED" -> {
          block = declare(names, Kind.UNSUPPORTED, note);
          add(section, block, List.of(), Support.REFUSED, note);
        }
        default -> add(section, block, names, Support.valueOf(keyword), note);
      }
    }
  }

  private List<Owner> declare(List<String> names, Kind kind, String note) {
    return names.stream()
        .map(
            name -> owners.computeIfAbsent(name, _ -> new Owner(name, kind, new TreeMap<>(), note)))
        .toList();
  }

  private void add(
      String section, List<Owner> block, List<String> words, Support support, String note) {
    List<Field> fields =
        words.stream()
            .map(word -> word.split(":", 2))
            .map(parts -> new Field(parts[0], support, parts.length > 1 ? parts[1] : null, note))
            .toList();
    for (Owner owner : block) {
      for (Field field : fields) {
        if (owner.fields().put(field.name(), field) != null) {
          throw new IllegalStateException(owner.name() + "." + field.name() + " has two rows");
        }
      }
    }
    rows.add(new Row(section, block.stream().map(Owner::name).toList(), fields, support, note));
  }

  private static String text(String file) {
    try (InputStream bytes =
        Objects.requireNonNull(FieldTable.class.getResourceAsStream(file), file)) {
      return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
