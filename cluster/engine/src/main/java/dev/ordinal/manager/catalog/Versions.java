package dev.ordinal.manager.catalog;

import com.google.common.collect.Comparators;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.EcsException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records the releases of all servers and managers, and derives the {@link ClusterLevel}. */
@Internal
public final class Versions {
  /** By address. */
  private static final Shelf<ManagerVersion> SHELF = new Shelf<>("versions", ManagerVersion.class);

  /** A manager that gets another address at each start leaves a row each time. */
  private static final int MANAGERS_MAX = 100;

  private Versions() {}

  public static ClusterLevel level(Catalog seen) {
    Documents documents = seen.documents();
    return Stream.concat(
            seen.all(SHELF).stream()
                .map(each -> documents.derived(each, ClusterLevel.class, each::level)),
            ManagerRow.all(seen)
                .map(each ->
                    documents.derived(each, ClusterLevel.class, () -> each.version().level())))
        .reduce(ClusterLevel.OWN, Comparators::min);
  }

  /** Finds a running manager that is too old to run beside this release. */
  public static Optional<ManagerVersion> unsupported(Catalog seen) {
    return ManagerRow.all(seen)
        .map(ManagerRow::version)
        .filter(each -> !each.isSupported())
        .findFirst();
  }

  public static boolean allow(Catalog seen, ClusterLevel needed) {
    return level(seen).includes(needed);
  }

  /**
   * Throws {@link EcsException} if a server or manager is too old.
   *
   * @param use the subject of the refusal, such as {@code A quota}
   */
  public static void require(Catalog seen, ClusterLevel needed, String use) {
    if (!allow(seen, needed)) {
      throw EcsException.client(
          "%s needs the feature level %s, but %s",
          use,
          needed.number(),
          Collections.min(all(seen), Comparator.comparing(ManagerVersion::level)).advice());
    }
  }

  /** Returns those that are recorded or run, by address. Of two at an address, the older counts. */
  public static List<ManagerVersion> all(Catalog seen) {
    SortedMap<String, ManagerVersion> all = new TreeMap<>();
    Stream.concat(seen.all(SHELF).stream(), ManagerRow.all(seen).map(ManagerRow::version))
        .forEach(each ->
            all.merge(
                each.address(),
                each,
                (known, other) ->
                    other.isSupported() && other.level().includes(known.level())
                        ? known
                        : new ManagerVersion(known.address(), known.server(), other.release())));
    return List.copyOf(all.values());
  }

  /** Makes these the recorded servers. */
  public static void putServers(Draft draft, List<ManagerVersion> servers) {
    List<ManagerVersion> before = draft.all(SHELF);
    Set<String> addresses =
        servers.stream().map(ManagerVersion::address).collect(Collectors.toSet());
    before.stream()
        .filter(each -> each.server() != null && !addresses.contains(each.address()))
        .forEach(each -> draft.delete(SHELF, each.address()));
    servers.stream()
        .filter(each -> !before.contains(each))
        .forEach(each -> draft.put(SHELF, each.address(), each));
  }

  /** Records a separate manager, unless a server has its address. */
  public static void putManager(ClusterStore store, ManagerVersion manager) {
    Predicate<Catalog> isNews =
        seen ->
            seen.on(SHELF, manager.address())
                .filter(known -> known.server() != null || known.equals(manager))
                .isEmpty();
    boolean _ =
        isNews.test(store.latest())
            && store.changeIf(
                isNews,
                draft -> {
                  makeRoom(draft, manager.address());
                  draft.put(SHELF, manager.address(), manager);
                });
  }

  /** Forgets a manager of the highest level, which holds nothing back. */
  private static void makeRoom(Draft draft, String address) {
    draft.all(SHELF).stream()
        .filter(each -> each.server() == null && !each.address().equals(address))
        .sorted(
            Comparator.comparing(ManagerVersion::level)
                .thenComparingLong(each -> -SHELF.version(draft, each.address())))
        .skip(MANAGERS_MAX - 1)
        .forEach(each -> draft.delete(SHELF, each.address()));
  }

  /** Forgets a separate manager that is gone, or throws {@link EcsException}. */
  public static ManagerVersion remove(Draft draft, String address) {
    ManagerVersion found =
        all(draft).stream()
            .filter(each -> each.address().equals(address))
            .findAny()
            .orElseThrow(() ->
                EcsException.client(
                    "No manager has the address %s; see 'ordinal cluster versions'.", address));
    if (found.server() != null) {
      throw EcsException.client(
          "%s is a server. Run 'ordinal node remove %s'.", address, found.server());
    } else if (ManagerRow.all(draft).anyMatch(each -> each.version().address().equals(address))) {
      throw EcsException.client("The manager at %s still runs. Stop it first.", address);
    }
    draft.delete(SHELF, address);
    return found;
  }
}
