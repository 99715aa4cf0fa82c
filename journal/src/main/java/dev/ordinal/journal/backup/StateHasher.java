package dev.ordinal.journal.backup;

import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.transaction.Key;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * Computes the digest of a logical state. Archives store it, so its input must never change;
 * tools/backup/README.md defines it.
 */
public final class StateHasher {
  private static final long TIE = 0;
  private static final long VALUE = 1;
  private static final long COUNTER = 2;
  private static final long LEASED = 3;
  private static final long ALLOCATION = 4;
  private static final long POOL = 5;
  private static final long ALLOCATION_KIND = 6;

  private final MessageDigest content = sha256();
  private final ByteBuffer numbers = ByteBuffer.allocate(8 * Long.BYTES);
  private final Digest terms;
  private final int leaseCount;
  private long rowCount;

  /**
   * The result.
   *
   * @param content of the rows and their ties to leases, which change only with an order ID
   * @param terms of the settings and the leases, which also change between order IDs
   */
  public record Sum(long rows, long leases, Digest content, Digest terms) {}

  /** {@code leases} must be ascending by ID. */
  public StateHasher(Interlude.Settings settings, List<LeaseImage> leases) {
    MessageDigest rest = sha256();
    add(rest, settings.level().number(), settings.quotaBytes());
    var policy = settings.retention();
    add(rest, policy.ordersMax(), policy.bytesMax(), policy.ageMillisMax());
    for (LeaseImage lease : leases) {
      LeaseHeader header = lease.header();
      add(rest, header.id(), header.ttlMillis(), header.owner());
      lease.keys().forEach(key -> addTie(header.id(), key, 0));
      lease.claims().forEach((key, claim) -> addTie(header.id(), key, claim));
    }
    terms = Digest.wrap(rest.digest());
    leaseCount = leases.size();
  }

  private void addTie(long lease, Key key, long claim) {
    add(content, TIE, key.length(), lease, claim);
    content.update(key.bytes());
  }

  /** Adds the next row, in the order of keys. */
  public void add(Row row) {
    Version version = row.version();
    if (version.lease() != Version.NO_LEASE) {
      add(content, LEASED, version.lease());
    }
    for (Allocation each : version.state().allocations()) {
      add(content, ALLOCATION, each.pool().length(), each.amounts().text().length);
      content.update(each.pool().bytes());
      content.update(each.amounts().text());
      if (each.kind() != Allocation.Kind.ORDINARY) {
        add(content, ALLOCATION_KIND, each.kind().number());
      }
    }
    long kind =
        switch (version.state()) {
          case KeyState.Counter _ -> COUNTER;
          case KeyState.Pool _ -> POOL;
          case KeyState.Stored _, KeyState.Deleted _ -> VALUE;
        };
    add(content, kind, row.key().length(), version.order());
    add(content, version.age().createdAt(), version.age().writes());
    content.update(row.key().bytes());
    switch (version.state()) {
      case KeyState.Stored(var value, _) -> {
        add(content, value.length());
        content.update(value.bytes());
      }
      case KeyState.Pool(ResourcePool pool) -> {
        add(content, pool.text().length);
        content.update(pool.text());
      }
      case KeyState.Counter(long value, var bounds) ->
          add(content, value, bounds.low(), bounds.high());
      case KeyState.Deleted() -> throw new IllegalArgumentException(row.key() + " is deleted");
    }
    rowCount++;
  }

  /** Call it once, after the last row. */
  public Sum finish() {
    return new Sum(rowCount, leaseCount, Digest.wrap(content.digest()), terms);
  }

  private void add(MessageDigest digest, long... values) {
    numbers.clear();
    for (long value : values) {
      numbers.putLong(value);
    }
    digest.update(numbers.array(), 0, numbers.position());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
