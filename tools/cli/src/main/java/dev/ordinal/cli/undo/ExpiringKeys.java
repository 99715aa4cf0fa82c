package dev.ordinal.cli.undo;

import dev.ordinal.client.Change;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.Content;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.JournalRange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The keys that are copied only on request, because they depend on a lease: locks, elections, and
 * leased and expired keys. A row names its lease from feature level 0.3 on. Older rows are found in
 * the leases and in the journal.
 */
public final class ExpiringKeys {
  /** The client keeps a row for each won election: this prefix, 16 digits, a slash and the key. */
  static final String ELECTIONS = "ordinal/campaign/";

  private static final int ELECTION_HEADER_BYTES = ELECTIONS.length() + 17;

  /** What the client puts under the key of a lock. */
  private static final Pattern LOCK = Pattern.compile("lease \\d+, lock \\p{XDigit}{16}");

  private static final int LOCK_BYTES_MAX = 64;

  private static final int ORDERS_A_READ = 50_000;
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(5);
  private static final int LOOKUPS_MAX = 256;

  private final Consumer<String> say;
  private final Set<Key> keys = new HashSet<>();

  public ExpiringKeys(Consumer<String> say) {
    this.say = say;
  }

  /** Adds the keys of the elections that had a winner at the moment of {@code rows}. */
  public void addElections(PastRows rows) {
    rows.scan(
        ELECTIONS,
        row -> {
          byte[] key = row.key().toBytes();
          if (key.length > ELECTION_HEADER_BYTES) {
            keys.add(Key.of(Arrays.copyOfRange(key, ELECTION_HEADER_BYTES, key.length)));
          }
        });
  }

  /** Adds the keys under {@code prefix} that belong to a lease now. */
  public void addLeased(OrdinalClient client, String prefix) {
    KeyRange range = RowComparison.under(prefix);
    RowProgress progress = new RowProgress("leases checked", say);
    for (long id : client.admin().leases().ids()) {
      client.admin().leases().describe(id).stream()
          .flatMap(lease -> lease.keys().stream())
          .filter(range::contains)
          .forEach(keys::add);
      progress.run();
    }
  }

  /** Adds the keys of {@code then} that the end of a lease has changed through {@code now}. */
  public void addExpired(OrdinalClient client, String prefix, OrderId then, OrderId now) {
    Snapshot past = client.snapshot(Consistency.at(then));
    List<Key> prefixes = prefix.isEmpty() ? List.of() : List.of(Key.of(prefix));
    RowProgress progress = new RowProgress("transactions searched for expired keys", say);
    Set<Key> expired = new HashSet<>();
    for (long after = then.value(); after < now.value(); after += ORDERS_A_READ) {
      OrderId through = OrderId.of(Math.min(now.value(), after + ORDERS_A_READ));
      client
          .admin()
          .read(
              new JournalRange(OrderId.of(after), through, prefixes),
              READ_TIMEOUT,
              record -> {
                progress.run();
                expiredBy(record).forEach(key -> collect(key, expired, past));
              });
    }
    keys.addAll(past.getAll(expired).keySet());
  }

  private void collect(Key key, Set<Key> expired, Snapshot past) {
    expired.add(key);
    if (expired.size() == LOOKUPS_MAX) {
      keys.addAll(past.getAll(expired).keySet());
      expired.clear();
    }
  }

  private static Stream<Key> expiredBy(JournalRecord record) {
    return record.author().session() == 0 && "lease-ended".equals(record.labels().get("cause"))
        ? record.changes().stream().map(Change::key)
        : Stream.empty();
  }

  /** Runs {@code search}. If the caller lacks a right for it, says {@code otherwise}. */
  public void ifAllowed(String otherwise, Runnable search) {
    try {
      search.run();
    } catch (OrdinalException failure) {
      if (failure.kind() != OrdinalException.Kind.REFUSED) {
        throw failure;
      }
      say.accept(otherwise);
    }
  }

  /** Whether the row is a lock, or has one of the keys that were added. */
  public boolean contains(Row row) {
    return keys.contains(row.key()) || isLock(row.content());
  }

  /** Whether undoing {@code change} would write an expiring key, or take one from its lease. */
  public boolean affects(KeyDifference change) {
    KeyContent then = change.before();
    KeyContent now = change.after();
    return keys.contains(change.key())
        || (then != null && (!then.isPermanent() || isLock(then.content())))
        || (now != null && (now.hasLease() || isLock(now.content())));
  }

  static boolean isLock(Content content) {
    return content instanceof Value value
        && value.size() <= LOCK_BYTES_MAX
        && LOCK.matcher(new String(value.toBytes(), StandardCharsets.ISO_8859_1)).matches();
  }
}
