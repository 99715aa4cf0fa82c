package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.Touched.Assignment;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.scheduler.chain.Free;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the changed rows between two views to the indexes, and notes what they concern. */
final class IndexUpdate {
  private static final Logger LOG = LoggerFactory.getLogger(IndexUpdate.class);

  /** The parts of {@code ecs/KIND/CLUSTER/NAME}. */
  private static final int NAMED = 4;

  private final Function<Key, Optional<Row>> before;
  private final Catalog after;
  private final RecentRankings rankings;
  private TreePMap<String, ClusterIndex> clusters;

  private final Map<Name, InstanceRows> patched = new HashMap<>();
  private final Set<Name> toRead = new HashSet<>();

  private final Set<Name> tasks = new LinkedHashSet<>();
  private final Set<Name> groups = new LinkedHashSet<>();
  private final Set<Name> instances = new LinkedHashSet<>();
  private final Set<Name> freed = new LinkedHashSet<>();
  private final Set<Name> services = new LinkedHashSet<>();
  private final List<Assignment> assignments = new ArrayList<>();
  private final List<Key> others = new ArrayList<>();

  /**
   * @param clusters the indexes of the earlier view
   * @param before finds the rows of that view
   * @param after has no index
   */
  IndexUpdate(
      TreePMap<String, ClusterIndex> clusters,
      Function<Key, Optional<Row>> before,
      Catalog after,
      RecentRankings rankings) {
    this.clusters = clusters;
    this.before = before;
    this.after = after;
    this.rankings = rankings;
  }

  /** Applies one change; {@code row} is null if the key was deleted. */
  void changed(Key key, @Nullable Row row) {
    List<String> parts = Keys.parts(key);
    Keys kind = Keys.kind(parts.get(1)).orElse(null);
    if (kind == Keys.SCHEDULERS
        || kind == Keys.COUNTS
        || kind == Keys.USAGE
        || kind == Keys.RESERVED
        || kind == Keys.ALONE) {
      return;
    } else if (parts.size() < NAMED) {
      others.add(key);
      return;
    }
    Name name = new Name(parts.get(2), parts.get(3));
    if ((kind == Keys.PLACED || kind == Keys.FREE) && entry(name).isEmpty()) {
      toRead.add(name); // It is new, or was left out because of a malformed row.
    }
    switch (kind) {
      case TASKS -> task(name, key, row);
      case PLACED -> placed(name, parts.getLast(), key, row);
      case FREE -> rows(name).ifPresent(it -> patched.put(name, it.withFree(parts.getLast(), row)));
      case GPUS -> rows(name).ifPresent(it -> patched.put(name, it.withGpu(key, row)));
      case RESERVATIONS -> reservation(name.cluster(), key);
      case PORTS -> toRead.add(name);
      case INSTANCES, AGENTS -> {
        toRead.add(name);
        instances.add(name);
      }
      case SERVICES, TARGETS -> services.add(name);
      case null, default -> other(kind, name, key);
    }
  }

  private void other(@Nullable Keys kind, Name name, Key key) {
    others.add(key);
    if (kind == Keys.PROTECTED) {
      after
          .view()
          .get(Keys.TASKS.key(name.cluster(), name.name()))
          .flatMap(after.documents()::head)
          .ifPresent(task -> groups.add(new Name(name.cluster(), task.group())));
    } else if (ServiceRecords.has(key)) {
      services.add(name);
    }
  }

  /** Any change but a renewal can give capacity to somebody, so the instances count as freed. */
  private void reservation(String cluster, Key key) {
    others.add(key);
    Function<Row, Optional<Reservation>> read =
        each -> ReservationRows.read(after.documents(), cluster, each);
    Optional<Reservation> old = before.apply(key).flatMap(read);
    // The mirror's own row keeps the parsed form, which the next change needs.
    Optional<Reservation> now = after.view().get(key).flatMap(read);
    Reservations all = index(cluster).reservations();
    all = old.map(all::without).orElse(all);
    all = now.map(all::with).orElse(all);
    boolean isRenewal = old.isPresent() && now.isPresent() && now.get().renews(old.get());
    List<String> changed =
        isRenewal
            ? List.of()
            : Stream.concat(old.stream(), now.stream())
                .flatMap(each -> each.instances().stream())
                .distinct()
                .toList();
    clusters = clusters.plus(cluster, index(cluster).with(all, changed));
    changed.forEach(id -> freed.add(new Name(cluster, id)));
  }

  private void task(Name name, Key key, @Nullable Row row) {
    tasks.add(name);
    ClusterIndex index = index(name.cluster());
    String id = name.name();
    TaskHead now = row == null ? null : after.documents().head(row).orElse(null);
    boolean wasLive = now != null && index.group(now.group()).live().contains(id);
    TaskHead old = wasLive ? null : before.apply(key).flatMap(after.documents()::head).orElse(null);
    if (old != null) {
      groups.add(new Name(name.cluster(), old.group()));
      index = index.withGroup(old.group(), index.group(old.group()).without(id));
      index = index.with(index.failures().without(id, old));
    }
    if (now != null) {
      groups.add(new Name(name.cluster(), now.group()));
      if (!wasLive || now.isStopped()) {
        index = index.withGroup(now.group(), index.group(now.group()).with(id, now));
      }
    }
    if (row != null && now != null && now.isStopped()) {
      index = index.with(failuresWith(index.failures(), now, row));
    }
    clusters = clusters.plus(name.cluster(), index);
  }

  /** A malformed task must not keep the others from being indexed. */
  private RecentFailures failuresWith(RecentFailures known, TaskHead head, Row row) {
    try {
      return known.with(head, () -> after.documents().read(row, Task.class), after);
    } catch (RuntimeException malformed) {
      return known;
    }
  }

  private void placed(Name instance, String task, Key key, @Nullable Row row) {
    Optional<InstanceRows> old = rows(instance);
    Optional<InstanceRows> now = Optional.empty();
    try {
      now = old.map(rows -> rows.withTask(key, row, after.documents()));
    } catch (RuntimeException malformed) {
      toRead.add(instance);
    }
    now.ifPresent(rows -> patched.put(instance, rows));
    Optional<Boolean> wasToRun = old.flatMap(rows -> rows.task(key)).map(Placed::isToRun);
    Optional<Boolean> isToRun = now.flatMap(rows -> rows.task(key)).map(Placed::isToRun);
    if (old.isEmpty() || !wasToRun.equals(isToRun)) {
      assignments.add(new Assignment(instance.cluster(), instance.name(), task));
      if (wasToRun.isPresent()) {
        freed.add(instance);
      }
    }
  }

  private Optional<InstanceRows> rows(Name instance) {
    return Optional.ofNullable(patched.get(instance))
        .or(() -> entry(instance).map(ClusterIndex.Entry::rows));
  }

  private Optional<ClusterIndex.Entry> entry(Name instance) {
    return Optional.ofNullable(index(instance.cluster()).instances().get(instance.name()));
  }

  private ClusterIndex index(String cluster) {
    ClusterIndex known = clusters.get(cluster);
    return known == null ? ClusterIndex.empty(rankings.of(cluster)) : known;
  }

  /** Returns the indexes of the later view. Call it once, after all changes. */
  TreePMap<String, ClusterIndex> finish() {
    patched.keySet().removeAll(toRead);
    patched.forEach((name, rows) -> replaceOrDrop(name, () -> rows));
    toRead.forEach(name -> replaceOrDrop(name, () -> read(name)));
    return clusters;
  }

  private @Nullable InstanceRows read(Name name) {
    Optional<Row> row = after.view().get(Keys.INSTANCES.key(name.cluster(), name.name()));
    return row.map(it -> InstanceRows.read(after.view(), after.documents(), name.cluster(), it))
        .orElse(null);
  }

  /** A malformed row must not keep the rest of its transaction from being indexed. */
  private void replaceOrDrop(Name name, Supplier<@Nullable InstanceRows> rows) {
    try {
      replace(name, rows.get());
    } catch (RuntimeException malformed) {
      replace(name, null);
      LOG.atWarn()
          .addKeyValue("cluster", Printable.of(name.cluster()))
          .addKeyValue("instance", Printable.of(name.name()))
          .setCause(malformed)
          .log("an instance has a malformed row; it is left out until that is corrected");
    }
  }

  private void replace(Name name, @Nullable InstanceRows rows) {
    Optional<Free> old = entry(name).map(entry -> entry.state().free());
    clusters = clusters.plus(name.cluster(), index(name.cluster()).withInstance(name.name(), rows));
    Optional<Free> now = entry(name).map(entry -> entry.state().free());
    if (old.isPresent() && now.isPresent() && hasMore(now.get(), old.get())) {
      freed.add(name);
    }
  }

  private static boolean hasMore(Free now, Free old) {
    return now.cpu() > old.cpu()
        || now.memory() > old.memory()
        || now.largestGpuMilli() > old.largestGpuMilli()
        || !now.takenPorts().containsAll(old.takenPorts());
  }

  /** What has changed, once the update is {@linkplain #finish finished}. */
  Touched touched() {
    return new Touched(
        after.order(), false, tasks, groups, instances, freed, services, assignments, others);
  }
}
