package dev.ordinal.ecscli.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A map of a Compose file that records which of its keys were read. The other keys have no effect,
 * so none can be dropped without being named.
 */
final class Section {
  private final ObjectNode map;

  /** The keys that lead here from the owner, each followed by a dot. */
  private final String prefix;

  /** What the keys belong to, such as {@code " of service web"}; may be empty. */
  private final String owner;

  private final List<String> notes;
  private final SortedSet<String> read = new TreeSet<>();
  private final Map<String, List<Section>> inner = new LinkedHashMap<>();

  private Section(ObjectNode map, String prefix, String owner, List<String> notes) {
    this.map = map;
    this.prefix = prefix;
    this.owner = owner;
    this.notes = notes;
  }

  /**
   * @param owner for messages; empty for the top of a Compose file
   * @param notes gets the notes of this section and of those in it
   */
  static Section of(ObjectNode map, String owner, List<String> notes) {
    return new Section(map, "", owner.isEmpty() ? "" : " of " + owner, notes);
  }

  List<String> keys() {
    return List.copyOf(map.propertyNames());
  }

  /** The value of a key, which does not count as read by this. */
  JsonNode peek(String key) {
    return map.path(key);
  }

  /** Counts keys as read. */
  void accept(String... keys) {
    read.addAll(List.of(keys));
  }

  <T> Optional<T> get(String key, Function<JsonNode, T> form) {
    accept(key);
    return Forms.isAbsent(peek(key))
        ? Optional.empty()
        : Optional.of(Place.at(place(key), () -> form.apply(peek(key))));
  }

  Optional<String> text(String key) {
    return get(key, Forms::text);
  }

  String required(String key) {
    return text(key).orElseThrow(() -> wrong(key, "it is missing"));
  }

  List<String> list(String key) {
    return get(key, Forms::list).orElse(List.of());
  }

  /** The map under {@code key}; an empty one if there is none. */
  Section section(String key) {
    return inner.computeIfAbsent(key, _ -> List.of(child(key, peek(key)))).getFirst();
  }

  /** The maps in the list under {@code key}. */
  List<Section> sections(String key) {
    return inner.computeIfAbsent(
        key,
        _ ->
            get(key, Forms::items).orElse(List.of()).stream()
                .map(item -> child(key, item))
                .toList());
  }

  private Section child(String key, JsonNode value) {
    accept(key);
    return new Section(
        Place.at(place(key), () -> Forms.map(value)), prefix + key + ".", owner, notes);
  }

  private String place(String key) {
    return prefix + key + owner;
  }

  /** Says that {@code key} has another effect than in Docker Compose. */
  void note(String key, String text) {
    notes.add(place(key) + ": " + text);
  }

  IllegalArgumentException wrong(String key, String reason) {
    return new IllegalArgumentException(place(key) + ": " + reason);
  }

  /** The keys that were not read, here and below. Extensions ({@code x-}) are not among them. */
  Stream<String> ignored() {
    return keys().stream()
        .filter(key -> !key.startsWith("x-"))
        .flatMap(key ->
            read.contains(key)
                ? inner.getOrDefault(key, List.of()).stream().flatMap(Section::ignored)
                : Stream.of(place(key)));
  }
}
