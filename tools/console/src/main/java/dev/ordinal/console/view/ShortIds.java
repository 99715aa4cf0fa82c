package dev.ordinal.console.view;

import java.util.List;
import java.util.Optional;

/** Abbreviates the generated IDs of instances, which would otherwise be most of a map's size. */
public final class ShortIds {
  private static final int GENERATED_LENGTH_MIN = 32;
  private static final int LENGTH = 8;

  private ShortIds() {}

  /**
   * The ID of one instance. It is abbreviated if no other one begins the same.
   *
   * @param tiles sorted by ID
   */
  static String of(List<Tile> tiles, int place) {
    String id = tiles.get(place).id();
    if (id.length() < GENERATED_LENGTH_MIN) {
      return id;
    }
    String start = id.substring(0, LENGTH);
    return begins(tiles, place - 1, start) || begins(tiles, place + 1, start) ? id : start;
  }

  private static boolean begins(List<Tile> tiles, int place, String start) {
    return place >= 0 && place < tiles.size() && tiles.get(place).id().startsWith(start);
  }

  /** The whole ID for an abbreviation; empty if it fits no instance, or several. */
  public static Optional<String> expand(List<Tile> tiles, String start) {
    if (start.length() != LENGTH) {
      return Optional.empty();
    }
    List<String> ids = tiles.stream().map(Tile::id).filter(id -> id.startsWith(start)).toList();
    return ids.size() == 1 ? Optional.of(ids.getFirst()) : Optional.empty();
  }
}
