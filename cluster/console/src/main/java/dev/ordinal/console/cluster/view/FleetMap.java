package dev.ordinal.console.cluster.view;

import dev.ordinal.console.view.Cells;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The instances of a cluster in groups, with only what the map draws. A few instances get a card
 * each. More get a cell each, which takes about 15 bytes.
 *
 * @param totals of all instances, whatever was searched for
 * @param matching the number of instances in the groups
 */
public record FleetMap(FleetTotals totals, Grouping by, int matching, List<Group> groups) {
  private static final int CARDS_MAX = 36;

  /** What the instances of a group have in common. */
  public enum Grouping {
    ZONE,
    TYPE
  }

  /** The resource that fills a cell. */
  public enum Filling {
    FULLEST,
    CPU,
    MEMORY,
    GPU;

    private int percent(Tile tile) {
      return switch (this) {
        case FULLEST ->
            Math.max(CPU.percent(tile), Math.max(MEMORY.percent(tile), GPU.percent(tile)));
        case CPU -> tile.cpu().wholePercent();
        case MEMORY -> tile.memory().wholePercent();
        case GPU -> tile.gpu().wholePercent();
      };
    }
  }

  /**
   * What the viewer has chosen.
   *
   * @param by null: by zone if the instances have one, or else by type
   * @param text a part of the name or the ID; empty: all instances
   */
  public record Choice(@Nullable Grouping by, Filling filling, String text) {}

  /** Instances as cards, or else as cells. */
  public record Group(String name, int count, @Nullable List<Card> cards, @Nullable Cells cells) {}

  /** An instance, and why the chosen definition does not fit there. */
  public record Card(Tile tile, @Nullable String obstacle) {}

  /**
   * Lays out the map.
   *
   * @param tiles sorted by ID
   * @param fit null: no definition is chosen
   */
  public static FleetMap of(List<Tile> tiles, Choice choice, @Nullable DefinitionFit fit) {
    Grouping by = grouping(tiles, choice);
    SortedMap<String, List<Integer>> members = new TreeMap<>();
    SearchText text = new SearchText(choice.text());
    int matching = 0;
    for (int i = 0; i < tiles.size(); i++) {
      Tile tile = tiles.get(i);
      if (tile.matches(text)) {
        String name = by == Grouping.ZONE ? tile.zone() : tile.type();
        members.computeIfAbsent(name, _ -> new ArrayList<>()).add(i);
        matching++;
      }
    }
    List<String> ids = matching > CARDS_MAX ? ShortIds.of(tiles) : List.of();
    List<Group> groups = new ArrayList<>();
    for (Map.Entry<String, List<Integer>> each : members.entrySet()) {
      List<Integer> places = each.getValue();
      groups.add(
          matching > CARDS_MAX
              ? new Group(
                  each.getKey(), places.size(), null, cells(tiles, ids, places, choice, fit))
              : new Group(each.getKey(), places.size(), cards(tiles, places, fit), null));
    }
    return new FleetMap(FleetTotals.of(tiles), by, matching, groups);
  }

  private static Grouping grouping(List<Tile> tiles, Choice choice) {
    if (choice.by() != null) {
      return choice.by();
    }
    return tiles.stream().allMatch(tile -> tile.zone().isEmpty()) ? Grouping.TYPE : Grouping.ZONE;
  }

  private static List<Card> cards(
      List<Tile> tiles, List<Integer> places, @Nullable DefinitionFit fit) {
    return places.stream()
        .map(tiles::get)
        .map(tile -> new Card(tile, fit == null ? null : fit.explain(tile.id()).orElse(null)))
        .toList();
  }

  private static Cells cells(
      List<Tile> tiles,
      List<String> shortIds,
      List<Integer> places,
      Choice choice,
      @Nullable DefinitionFit fit) {
    List<String> ids = new ArrayList<>(places.size());
    List<Integer> percents = new ArrayList<>(places.size());
    StringBuilder marks = new StringBuilder(places.size());
    for (int place : places) {
      Tile tile = tiles.get(place);
      ids.add(shortIds.get(place));
      percents.add(choice.filling().percent(tile));
      marks.append(mark(tile, fit));
    }
    return new Cells(ids, percents, marks.toString());
  }

  /** Draining or in quarantine, disconnected (X), the definition Fits or does Not, or Active. */
  private static char mark(Tile tile, @Nullable DefinitionFit fit) {
    return switch (tile.state()) {
      case DRAINING, QUARANTINED -> 'D';
      case DISCONNECTED -> 'X';
      case ACTIVE -> fit == null ? 'A' : fit.fits(tile.id()) ? 'F' : 'N';
    };
  }
}
