package dev.ordinal.console.cluster.view;

import java.util.List;

/** The sums over the instances of a cluster. */
public record FleetTotals(
    int instances,
    int draining,
    int quarantined,
    int disconnected,
    long tasks,
    Tile.Use cpu,
    Tile.Use memory,
    Tile.Use gpu) {
  public static FleetTotals of(List<Tile> tiles) {
    Tile.Use none = new Tile.Use(0, 0);
    FleetTotals sum = new FleetTotals(0, 0, 0, 0, 0, none, none, none);
    for (Tile tile : tiles) {
      sum = sum.plus(tile);
    }
    return sum;
  }

  private FleetTotals plus(Tile tile) {
    return new FleetTotals(
        instances + 1,
        draining + (tile.state() == Tile.State.DRAINING ? 1 : 0),
        quarantined + (tile.state() == Tile.State.QUARANTINED ? 1 : 0),
        disconnected + (tile.state() == Tile.State.DISCONNECTED ? 1 : 0),
        tasks + tile.tasks(),
        cpu.plus(tile.cpu()),
        memory.plus(tile.memory()),
        gpu.plus(tile.gpu()));
  }
}
