package dev.ordinal.bench.database;

import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.placement.Resources;
import dev.ordinal.bench.system.Setting;
import dev.ordinal.bench.system.SystemFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Placements in a database. The scheduler's cache follows its own commits, and is read again when
 * refusals show that it is stale. So a scheduler without competitors hardly ever reads.
 */
final class DatabasePlacements implements PlacementStore {
  /** The refused tasks after which a scheduler reads all nodes again. */
  static final Setting RELOAD_AFTER = new Setting("reload-after", List.of("4", "1"), false);

  private static final String SERVER = "server";

  /** Who chooses the nodes. If the server does, there is no cache. */
  static final Setting CHOOSER = new Setting("chooser", List.of("client", SERVER), false);

  private final ConnectionPool pool;
  private final Runnable release;
  private final ClusterTrace trace;
  private final int reloadAfter;
  private final boolean choosesNodes;
  private final Resources[] free;
  private @Nullable Listener listener;
  private int misses;

  /** Closing this runs {@code release}. */
  DatabasePlacements(
      ConnectionPool pool, Runnable release, ClusterTrace trace, Map<String, String> variant) {
    this.pool = pool;
    this.release = release;
    this.trace = trace;
    this.reloadAfter = Integer.parseInt(RELOAD_AFTER.valueIn(variant));
    this.choosesNodes = CHOOSER.valueIn(variant).equals(SERVER);
    this.free = trace.nodes().toArray(Resources[]::new);
  }

  @Override
  public boolean choosesNodes() {
    return choosesNodes;
  }

  @Override
  public void createNodes() {
    pool.call(database -> {
      database.createNodes();
      return database;
    });
  }

  /** Also checks that no node is overbooked, and that each has what its tasks leave. */
  @Override
  public List<Binding> list() {
    List<Binding> bindings = pool.call(Database::bindings);
    List<Resources> left = trace.freeWith(bindings);
    List<Resources> stored = pool.call(Database::free);
    for (int node = 0; node < stored.size(); node++) {
      if (!stored.get(node).equals(left.get(node))) {
        throw new SystemFailure(
            "node %d has %s, but its tasks leave %s"
                .formatted(node, stored.get(node), left.get(node)));
      }
    }
    return bindings;
  }

  @Override
  public void follow(Listener scheduler) {
    listener = scheduler;
    reload();
  }

  @Override
  public CompletableFuture<Answer> commit(Decision decision) {
    return pool.place(decision).thenApply(chosen -> answer(decision, chosen));
  }

  private Answer answer(Decision decision, int[] chosen) {
    List<Binding> placed = new ArrayList<>();
    for (int i = 0; i < chosen.length; i++) {
      if (chosen[i] >= 0) {
        placed.add(new Binding(chosen[i], decision.choices().get(i).task()));
      }
    }
    if (choosesNodes) {
      return new Answer(placed, 0);
    }
    // A task that fits nowhere in the cache may fit in the database.
    misses += chosen.length == 0 ? 1 : chosen.length - placed.size();
    if (misses >= reloadAfter) {
      reload();
    } else {
      decision.ends().forEach(end -> set(end.node(), free[end.node()].plus(need(end))));
      placed.forEach(each -> set(each.node(), free[each.node()].minus(need(each))));
    }
    return new Answer(placed, 0);
  }

  private Resources need(Binding binding) {
    return trace.need(binding.task());
  }

  private void reload() {
    misses = 0;
    List<Resources> stored = pool.call(Database::free);
    for (int node = 0; node < stored.size(); node++) {
      Resources level = stored.get(node);
      if (level.isNegative()) {
        throw new SystemFailure("node %d is overbooked: it has %s".formatted(node, level));
      }
      set(node, level);
    }
  }

  private void set(int node, Resources level) {
    free[node] = level;
    Objects.requireNonNull(listener).measured(node, level);
  }

  @Override
  public void close() {
    release.run();
  }
}
