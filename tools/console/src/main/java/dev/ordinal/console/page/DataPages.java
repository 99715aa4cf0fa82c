package dev.ordinal.console.page;

import dev.ordinal.client.Change;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.admin.AccessRule.Right;
import dev.ordinal.client.admin.JournalRange;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.access.Viewer;
import dev.ordinal.console.source.Authors;
import dev.ordinal.console.source.Sources;
import dev.ordinal.console.view.Authorship;
import dev.ordinal.console.view.Comparison;
import dev.ordinal.console.view.KeyListing;
import dev.ordinal.console.view.KeyNames;
import dev.ordinal.console.view.ShownContent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keys by prefix, the history of a key, and the difference between two moments. */
public record DataPages(Sources sources) {
  private static final int VERSIONS_MAX = 20;

  /** The most changed keys that a comparison holds. */
  private static final int COMPARED_MAX = 50_000;

  /** The most transactions that a comparison reads. */
  private static final int DISTANCE_MAX = 500_000;

  /**
   * A key with its versions, the newest first.
   *
   * @param content null if the key does not exist
   * @param ends whether it has a lease or a time to live
   * @param more whether it has older versions, which may no longer be retained
   */
  record KeyPage(
      String key,
      @Nullable ShownContent content,
      boolean ends,
      List<Version> versions,
      boolean more) {}

  /**
   * One write of a key.
   *
   * @param change null if the version before it is no longer retained
   */
  record Version(long order, @Nullable Authorship by, Comparison.@Nullable Entry change) {}

  /** One page of keys. {@code index} is used only for an earlier moment. */
  public KeyListing listing(PageRequest request, Optional<KeyListing.Index> index) {
    Optional<Key> prefix = request.key("prefix");
    return request.viewer().may(Right.READ, prefix)
        ? KeyListing.of(
            sources.snapshot(request.at()),
            prefix,
            request.key("first"),
            index.filter(_ -> request.at().isPresent()))
        : KeyListing.ofParts(
            request.viewer().partsOf(Right.READ, prefix),
            sources.snapshot(request.at()).getAll(request.viewer().ownKeys(prefix)).values());
  }

  Comparison difference(PageRequest request) {
    List<Key> prefixes = request.viewer().partsOf(Right.READ, request.key("prefix"));
    Snapshot before = sources.snapshot(request.since());
    Snapshot after = sources.snapshot(request.at());
    List<Key> differing = new ArrayList<>();
    changedKeys(before.order(), after.order(), prefixes)
        .forEach((key, differs) -> {
          if (differs) {
            differing.add(key);
          }
        });
    List<Key> shown = differing.subList(0, Math.min(differing.size(), Comparison.ENTRIES_MAX));
    Map<Key, Row> old = before.getAll(shown);
    Map<Key, Row> now = after.getAll(shown);
    List<Comparison.Entry> entries =
        shown.stream()
            .filter(key -> Comparison.differ(old.get(key), now.get(key)))
            .map(key -> Comparison.ofKey(key, old.get(key), now.get(key)))
            .toList();
    return new Comparison(differing.size() - shown.size() + entries.size(), entries);
  }

  /** The keys that were written between two moments, and whether they exist at either. */
  private SortedMap<Key, Boolean> changedKeys(OrderId one, OrderId other, List<Key> prefixes) {
    if (Math.abs(one.value() - other.value()) > DISTANCE_MAX) {
      throw new Denied(
          Denied.Reason.INVALID,
          "The moments are over %d transactions apart. Choose closer ones."
              .formatted(DISTANCE_MAX));
    }
    Set<Key> existed = new HashSet<>();
    SortedMap<Key, Boolean> keys = new TreeMap<>();
    sources
        .client()
        .admin()
        .read(
            new JournalRange(one.isBefore(other) ? one : other, one.max(other), prefixes),
            Authors.TIMEOUT,
            record -> record.changes().forEach(change -> note(change, existed, keys)));
    return keys;
  }

  private static void note(Change change, Set<Key> existed, Map<Key, Boolean> keys) {
    if (!keys.containsKey(change.key()) && !change.priorOrder().equals(OrderId.NONE)) {
      existed.add(change.key());
    }
    keys.put(change.key(), existed.contains(change.key()) || !change.isDeletion());
    if (keys.size() > COMPARED_MAX) {
      throw new Denied(
          Denied.Reason.INVALID,
          "More than %d keys have changed. Choose closer moments or a longer prefix."
              .formatted(COMPARED_MAX));
    }
  }

  KeyPage key(PageRequest request) {
    Key key = request.requiredKey("key");
    request.viewer().requireReadable(key);
    Row row = sources.snapshot(request.at()).get(key).orElse(null);
    ShownContent content = row == null ? null : ShownContent.of(row, ShownContent.WHOLE);
    boolean ends = row != null && Lifetime.isLimited(row);
    List<Version> versions = new ArrayList<>();
    while (row != null && versions.size() < VERSIONS_MAX) {
      long order = row.modifiedAt().value();
      Authorship by = author(request.viewer(), key, order);
      try {
        Row prior = sources.snapshot(OptionalLong.of(order - 1)).get(key).orElse(null);
        versions.add(new Version(order, by, Comparison.ofKey(key, prior, row)));
        row = prior;
      } catch (OrdinalException e) {
        requireOutOfRange(e);
        versions.add(new Version(order, by, null));
        break;
      }
    }
    return new KeyPage(KeyNames.of(key), content, ends, versions, row != null);
  }

  /** When a key ends; empty if it does not. Time passes without a commit, so a page asks apart. */
  Collection<Lifetime> lifetime(PageRequest request) {
    Key key = request.requiredKey("key");
    request.viewer().requireReadable(key);
    Snapshot snapshot = sources.snapshot(request.at());
    return Lifetime.of(sources, snapshot, snapshot.get(key).stream().toList()).values();
  }

  private static void requireOutOfRange(OrdinalException e) {
    if (e.kind() != OrdinalException.Kind.OUT_OF_RANGE) {
      throw e;
    }
  }

  /** Labels and times are part of the journal, which needs the right to subscribe. */
  private @Nullable Authorship author(Viewer viewer, Key key, long order) {
    if (!viewer.may(Right.SUBSCRIBE, key)) {
      return null;
    }
    return sources
        .authors()
        .of(order, Optional.of(key))
        .map(by -> by.shownTo(viewer.isAdministrator()))
        .orElse(null);
  }
}
