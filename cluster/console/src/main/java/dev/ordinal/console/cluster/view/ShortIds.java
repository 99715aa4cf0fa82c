package dev.ordinal.console.cluster.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Abbreviates the generated IDs of instances, which would otherwise be most of a map's size. */
public final class ShortIds {
  private static final int GENERATED_LENGTH_MIN = 32;
  private static final int LENGTH = 8;

  private ShortIds() {}

  /**
   * The ID of each instance. It is abbreviated if no other one begins the same.
   *
   * @param tiles sorted by ID
   */
  static List<String> of(List<Tile> tiles) {
    List<String> ids = new ArrayList<>(tiles.size());
    String startBefore = null;
    for (Tile tile : tiles) {
      String id = tile.id();
      String start = id.substring(0, Math.min(LENGTH, id.length()));
      boolean isShared = start.equals(startBefore);
      if (isShared) {
        ids.set(ids.size() - 1, tiles.get(ids.size() - 1).id());
      }
      ids.add(isShared || id.length() < GENERATED_LENGTH_MIN ? id : start);
      startBefore = start;
    }
    return ids;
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
