package dev.ordinal.console.cluster.view;

import dev.ordinal.manager.catalog.InstanceState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The tiles of a cluster's registered instances. The index of another moment is derived from this
 * one, and reads only what differs.
 */
@SuppressWarnings("ReferenceEquality") // What has not changed keeps its object.
public final class InstanceIndex {
  public static final InstanceIndex EMPTY = new InstanceIndex(List.of(), List.of());

  /** The instance of each tile. */
  private final List<Entry> entries;

  private final List<Tile> tiles;

  private record Entry(InstanceState state, TileTemplate template) {}

  private InstanceIndex(List<Entry> entries, List<Tile> tiles) {
    this.entries = entries;
    this.tiles = tiles;
  }

  /**
   * The index of the same cluster in an earlier or later state, whose instances are sorted by ID.
   */
  public InstanceIndex movedTo(List<InstanceState> others) {
    List<Entry> registered = new ArrayList<>(others.size());
    List<Tile> moved = new ArrayList<>(others.size());
    int next = 0;
    for (InstanceState state : others) {
      while (next < entries.size() && isBefore(entries.get(next).state(), state)) {
        next++;
      }
      if (next < entries.size() && hasSameRecord(entries.get(next).state(), state)) {
        Entry known = entries.get(next);
        boolean isSame = known.state() == state;
        registered.add(isSame ? known : new Entry(state, known.template()));
        moved.add(isSame ? tiles.get(next) : known.template().tile(state));
        next++;
      } else if (state.instance().isRegistered()) {
        TileTemplate template = TileTemplate.of(state);
        registered.add(new Entry(state, template));
        moved.add(template.tile(state));
      }
    }
    return new InstanceIndex(registered, Collections.unmodifiableList(moved));
  }

  private static boolean hasSameRecord(InstanceState one, InstanceState other) {
    return one == other || one.instance() == other.instance();
  }

  private static boolean isBefore(InstanceState one, InstanceState other) {
    return !hasSameRecord(one, other) && one.id().compareTo(other.id()) < 0;
  }

  /** By ID. */
  public List<Tile> tiles() {
    return tiles;
  }
}
