package dev.ordinal.manager.catalog;

import com.google.common.collect.Maps;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.Waiting;
import dev.ordinal.manager.waiting.Waiting.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes why items wait. Each reason has its own row, so it conflicts with no launch, and
 * with no change of the item.
 */
@Internal
public final class WaitRecords {
  /** The limit of recorded items of one owner. */
  public static final int SET_MAX = 100;

  private static final Shelf<Waiting> SHELF = new Shelf<>("waiting", Waiting.class);
  private static final Pattern PLAIN = Pattern.compile("[\\w.-]{1,255}");

  private WaitRecords() {}

  public static Optional<Waiting> find(Catalog catalog, String cluster, Kind kind, String name) {
    return catalog
        .view()
        .get(folder(cluster, kind, name).key(row(name)))
        .flatMap(row -> read(catalog, row));
  }

  /** The records of one owner's items. */
  public static List<Waiting> of(Catalog catalog, String cluster, Kind kind, String owner) {
    return on(catalog, folder(cluster, kind, owner + "/"));
  }

  public static List<Waiting> all(Catalog catalog, String cluster) {
    return on(catalog, SHELF.in(cluster));
  }

  private static List<Waiting> on(Catalog catalog, Shelf<Waiting> shelf) {
    return catalog.view().scan(shelf.range()).flatMap(row -> read(catalog, row).stream()).toList();
  }

  /** A reason only explains, so one that a later release wrote must not stop a scheduler. */
  private static Optional<Waiting> read(Catalog catalog, Row row) {
    try {
      return Optional.ofNullable(catalog.documents().read(row, Waiting.class))
          .filter(each ->
              each.reason() != null && each.recordedAt() != null && key(each).equals(row.key()));
    } catch (RuntimeException unreadable) {
      return Optional.empty();
    }
  }

  /** The keys of the reasons that outlived their service or scheduler. */
  static Stream<Key> orphans(Catalog seen) {
    return on(seen, SHELF).stream().filter(each -> isOrphan(seen, each)).map(WaitRecords::key);
  }

  private static boolean isOrphan(Catalog seen, Waiting waiting) {
    return switch (waiting.kind()) {
      case SERVICE -> seen.service(waiting.cluster(), waiting.name()).isEmpty();
      case WISH ->
          seen.schedulers().stream()
              .noneMatch(each -> waiting.name().startsWith(each.scheduler() + "/"));
      case DAEMON -> seen.cluster(waiting.cluster()).filter(Cluster::isActive).isEmpty();
    };
  }

  /** Returns the writer for the items of one kind. */
  public static Recorder recorder(ClusterStore store, String cluster, Kind kind) {
    return new Recorder(store, cluster, kind);
  }

  /** Writes reasons. It commits only what has changed, so a scheduler calls it in every pass. */
  public record Recorder(ClusterStore store, String cluster, Kind kind) {
    /**
     * Records why an item waits, or with null that it does not.
     *
     * @return false if the stored numbers are outdated, so that a later call has to write them
     */
    public boolean record(String name, @Nullable WaitReason reason, Moment now) {
      replace(
          find(store.latest(), cluster, kind, name).stream().toList(),
          reason == null ? List.of() : List.of(new Waiting(cluster, kind, name, now, reason)));
      return find(store.latest(), cluster, kind, name)
          .map(Waiting::reason)
          .equals(Optional.ofNullable(reason));
    }

    /** Replaces the records of an owner by the first {@link #SET_MAX} of {@code byName}. */
    public void recordAll(String owner, Map<String, ? extends WaitReason> byName, Moment now) {
      replace(
          of(store.latest(), cluster, kind, owner),
          byName.entrySet().stream()
              .limit(SET_MAX)
              .map(each ->
                  new Waiting(cluster, kind, owner + "/" + each.getKey(), now, each.getValue()))
              .toList());
    }

    private void replace(List<Waiting> stored, List<Waiting> wanted) {
      Map<String, Waiting> ended = new HashMap<>(Maps.uniqueIndex(stored, Waiting::name));
      List<Waiting> changed = new ArrayList<>();
      for (Waiting next : wanted) {
        Waiting old = ended.remove(next.name());
        if (old == null || next.supersedes(old)) {
          changed.add(next);
        }
      }
      if (!changed.isEmpty() || !ended.isEmpty()) {
        store.update(draft -> {
          ended.keySet().forEach(name -> draft.delete(folder(cluster, kind, name), row(name)));
          changed.forEach(
              each -> draft.put(folder(cluster, kind, each.name()), row(each.name()), each));
        });
      }
    }
  }

  private static Key key(Waiting waiting) {
    return folder(waiting.cluster(), waiting.kind(), waiting.name()).key(row(waiting.name()));
  }

  private static Shelf<Waiting> folder(String cluster, Kind kind, String name) {
    Shelf<Waiting> ofKind = SHELF.in(cluster, kind.word());
    int slash = name.indexOf('/');
    return slash < 0 ? ofKind : ofKind.in(part(name.substring(0, slash)));
  }

  private static String row(String name) {
    return part(name.substring(name.indexOf('/') + 1));
  }

  /** The name of a wish is any text, so the key may have its hash. */
  private static String part(String name) {
    return PLAIN.matcher(name).matches()
        ? name
        : "#" + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
  }
}
