package dev.ordinal.console.cluster.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordinal.console.view.Cells;
import dev.ordinal.console.view.Comparison;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The layout of a cluster's map. */
class FleetMapTest {
  private static final FleetMap.Choice ALL =
      new FleetMap.Choice(null, FleetMap.Filling.FULLEST, "");

  private static Tile tile(String id, int number) {
    return new Tile(
        id,
        "machine-" + number,
        "zone-" + number % 2,
        "small",
        number == 0 ? Tile.State.DRAINING : Tile.State.ACTIVE,
        new Tile.Use(1, 1_000),
        new Tile.Use(number % 5, 4),
        new Tile.Use(0, 0),
        2);
  }

  private static List<Tile> tiles(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> tile(new UUID((long) i << 32, i).toString(), i))
        .sorted(Comparator.comparing(Tile::id))
        .toList();
  }

  @Test
  void aLargeClusterTakesAFewBytesAnInstance() {
    FleetMap map = FleetMap.of(tiles(1_000), ALL, null);

    assertThat(JsonMapper.shared().writeValueAsString(map)).hasSizeLessThan(16_000);
    assertThat(map.groups())
        .extracting(FleetMap.Group::name, FleetMap.Group::count)
        .containsExactly(tuple("zone-0", 500), tuple("zone-1", 500));
    Cells cells = Objects.requireNonNull(map.groups().getFirst().cells());
    assertThat(cells.percents()).startsWith(1, 50, 100, 25);
    assertThat(cells.marks()).startsWith("DAA").hasSize(500);
  }

  @Test
  void aSearchShowsFewInstancesAsCardsAndKeepsTheTotals() {
    FleetMap map =
        FleetMap.of(
            tiles(100),
            new FleetMap.Choice(FleetMap.Grouping.TYPE, FleetMap.Filling.CPU, "machine-9"),
            null);

    assertThat(map.groups()).singleElement().satisfies(all -> assertThat(all.cards()).hasSize(11));
    assertThat(map.totals())
        .isEqualTo(
            new FleetTotals(
                100,
                1,
                0,
                0,
                200,
                new Tile.Use(100, 100_000),
                new Tile.Use(200, 400),
                new Tile.Use(0, 0)));
  }

  @Test
  void anIdIsAbbreviatedOnlyIfThatNamesOneInstance() {
    List<Tile> tiles =
        List.of(
            tile(new UUID(0, 1).toString(), 1),
            tile(new UUID(0, 2).toString(), 2),
            tile(new UUID(-1, 0).toString(), 3));

    assertThat(ShortIds.of(tiles))
        .containsExactly(tiles.get(0).id(), tiles.get(1).id(), "ffffffff");
    assertThat(ShortIds.expand(tiles, "ffffffff")).contains(tiles.get(2).id());
    assertThat(ShortIds.expand(tiles, "00000000")).isEmpty();
  }

  @Test
  void onlyAnEmptyInstanceHasNoPercentAndOnlyAFullOneAHundred() {
    assertThat(IntStream.of(0, 1, 550, 999, 1_000).map(n -> new Tile.Use(n, 1_000).wholePercent()))
        .containsExactly(0, 1, 55, 99, 100);
  }

  @Test
  void aComparisonListsWhatCameWentOrVisiblyChanged() {
    List<Tile> before = List.of(using("a", 0), using("c", 100), using("d", 100), using("e", 0));
    List<Tile> after = List.of(using("b", 0), using("c", 101), using("d", 500));

    Comparison difference = Tile.compare(before, after);

    assertThat(difference.entries())
        .extracting(each -> each.id() + " " + each.kind())
        .containsExactly("a REMOVED", "b ADDED", "d CHANGED", "e REMOVED");
    assertThat(difference.entries().get(2).fields())
        .containsExactly(new Comparison.Field("CPU", "10 %", "50 %"));
    Comparison large =
        Tile.compare(List.of(), IntStream.range(100, 400).mapToObj(i -> using("" + i, 0)).toList());
    assertThat(large.total()).isEqualTo(300);
    assertThat(large.entries()).hasSize(Comparison.ENTRIES_MAX);
  }

  private static Tile using(String id, long cpu) {
    Tile.Use none = new Tile.Use(0, 0);
    return new Tile(id, id, "", "", Tile.State.ACTIVE, new Tile.Use(cpu, 1000), none, none, 0);
  }
}
