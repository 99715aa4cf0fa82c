package dev.ordinal.manager.history;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.collect.Comparators;
import com.google.common.collect.Iterators;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.common.TaskIdentity;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ChangeRecord;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.catalog.Documents;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A search in the records of who did what.
 *
 * @param caller empty: any
 * @param resource a name, or a kind and a name such as {@code job/train}; empty: any
 * @param untilMillis exclusive
 * @param lastOrder later transactions are left out
 */
public record ChangeSearch(
    String cluster,
    Set<ChangeRecord.Kind> kinds,
    String caller,
    String resource,
    long sinceMillis,
    long untilMillis,
    long lastOrder) {
  private static final long FIRST_SPAN_MILLIS = 60_000;
  private static final int GROWTH = 4;

  /** Listings shorten the IDs of tasks and instances. */
  private static final Pattern SHORT_ID = Pattern.compile("(.*/)?[0-9a-f]{8}");

  /** A record, and the order ID of its transaction. */
  public record Found(long order, @JsonUnwrapped ChangeRecord record) {}

  /** Returns the newest matches that the reader may see, the newest first. */
  public List<Found> newest(int limit, Clusters store, Rights reader) {
    Snapshot snapshot = store.client().snapshot();
    Documents documents = store.latest().documents();
    List<Found> found = new ArrayList<>();
    // Scans only go forward, so it reads ever longer spans, each before the last.
    long start = Math.min(untilMillis, documents.now().millis());
    long until = untilMillis;
    for (long span = FIRST_SPAN_MILLIS;
        until > sinceMillis && found.size() < limit;
        span *= GROWTH) {
      long from =
          span > ChangeRetention.KEPT.toMillis()
              ? sinceMillis
              : Math.max(sinceMillis, start - span);
      long end = until;
      found.addAll(
          kinds.stream()
              .flatMap(kind -> matching(snapshot.scan(kind.range(from, end)), documents, reader))
              .collect(
                  Comparators.greatest(
                      limit - found.size(), Comparator.comparingLong(Found::order))));
      until = from;
    }
    return found;
  }

  /** Returns all matches that the reader may see, the oldest first. They are read as needed. */
  public Iterator<Found> all(Clusters store, Rights reader) {
    Snapshot snapshot = store.client().snapshot();
    Documents documents = store.latest().documents();
    return Iterators.mergeSorted(
        kinds.stream()
            .map(kind -> snapshot.scan(kind.range(sinceMillis, untilMillis)))
            .map(rows -> matching(rows, documents, reader).iterator())
            .toList(),
        Comparator.comparingLong(each -> each.record.time().millis()));
  }

  private Stream<Found> matching(Stream<Row> rows, Documents documents, Rights reader) {
    return rows.flatMap(row ->
            documents
                .tryReadPart(row, ChangeRecord.class)
                .map(record -> new Found(row.modifiedAt().value(), record))
                .stream())
        .filter(each ->
            each.order <= lastOrder && matches(each.record) && isShownTo(reader, each.record));
  }

  private boolean matches(ChangeRecord record) {
    return (record.cluster() == null || cluster.equals(record.cluster()))
        && (caller.isEmpty()
            || caller.equals(record.caller())
            || caller.equals(TaskIdentity.grantee(record.caller())))
        && (resource.isEmpty() || record.resources().stream().anyMatch(this::isMeant));
  }

  /** A refusal may know only the bare name, and a family stands for all its revisions. */
  private boolean isMeant(String name) {
    String end = SHORT_ID.matcher(resource).matches() ? "" : ":";
    return ("/" + name + ":").contains("/" + resource + end) || resource.endsWith("/" + name);
  }

  /** Refusals and shared resources can name the secrets and families of others. */
  private boolean isShownTo(Rights reader, ChangeRecord record) {
    return reader.hasAll(false)
        || record.caller().equals(reader.identity())
        || (record.cluster() != null
            && record.kind() != ChangeRecord.Kind.REFUSAL
            && reader.has(ClusterRight.READ_CLUSTER, cluster));
  }
}
