package dev.ordinal.server.etcd.watch;

import dev.ordinal.journal.feed.SnapshotPin;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.etcd.call.EtcdMessages;
import dev.ordinal.server.etcd.kv.Revisions;
import dev.ordinal.server.etcd.watch.plan.WatchHistory;
import dev.ordinal.server.outbound.LargeMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds events from the journal. It caches the latest ones, so that an event is built once, and
 * its previous version is read once, for all watches. For one thread.
 */
final class JournalEvents implements WatchHistory<Event>, AutoCloseable {
  private static final long CACHE_BYTES_MAX = 4L << 20;

  /** The heap of a cached event beside its keys and values. */
  private static final int ENTRY_BYTES = 400;

  /** A record with more effects is worth keeping, because watches return to it for each page. */
  private static final int LONG_RECORD_EFFECTS = 512;

  private final StoreApi store;
  private final SnapshotPin pin;
  private final long messageBytesMax;
  private final SequencedMap<Name, Event> cache = new LinkedHashMap<>();
  private long cacheBytes;
  private @Nullable JournalRecord longRecord;

  private record Name(long revision, Key key, boolean withPrevious) {}

  JournalEvents(StoreApi store, long messageBytesMax) {
    this.messageBytesMax = messageBytesMax;
    this.store = store;
    this.pin = store.pin();
  }

  /** Delays the garbage collection of the records after {@code revision}, and of its state. */
  void keepAfter(long revision) {
    pin.moveTo(revision);
    if (longRecord != null && longRecord.order() <= revision) {
      longRecord = null;
    }
  }

  @Override
  public long oldestRevision() {
    return Revisions.oldestWatchable(store.head());
  }

  @Override
  public long compactedRevision() {
    return Revisions.compactedThrough(store.head());
  }

  @Override
  public long messageBytesMax() {
    return messageBytesMax;
  }

  @Override
  public List<JournalRecord> recordsFrom(long revision, int countMax) {
    if (revision <= pin.order()) {
      keepAfter(revision - 1);
    }
    if (longRecord != null && longRecord.order() == revision) {
      return List.of(longRecord);
    }
    List<JournalRecord> records = pin.recordsAfter(revision - 1, countMax);
    if (!records.isEmpty() && records.getFirst().effects().size() > LONG_RECORD_EFFECTS) {
      longRecord = records.getFirst();
    }
    return records;
  }

  @Override
  public Event event(long revision, Effect effect, boolean withPrevious) {
    Name name = new Name(revision, effect.key(), withPrevious && effect.priorOrder() != 0);
    Event event = cache.get(name);
    if (event == null) {
      event = build(name, effect);
      cache.put(name, event);
      cacheBytes += ENTRY_BYTES + event.getSerializedSize();
      while (cacheBytes > CACHE_BYTES_MAX) {
        cacheBytes -= ENTRY_BYTES + cache.pollFirstEntry().getValue().getSerializedSize();
      }
    }
    return event;
  }

  private Event build(Name name, Effect effect) {
    Event.Builder event =
        Event.newBuilder()
            .setKv(EtcdMessages.keyValue(name.key(), effect.version(name.revision())));
    if (!effect.state().exists()) {
      event.setType(Event.EventType.DELETE);
    }
    if (name.withPrevious()) {
      event.setPrevKv(EtcdMessages.keyValue(name.key(), previous(name)));
    }
    return event.build();
  }

  /** Kubernetes fails on an event without its previous version, so the watch ends instead. */
  private Version previous(Name name) {
    long before = name.revision() - 1;
    Version version = pin.reader().get(name.key(), before);
    if (version == null) {
      throw new NotRetained(before, store.head().retention().floor(), store.lastOrder());
    }
    return version;
  }

  @Override
  public int bytes(Event event) {
    return (int) LargeMessage.elementBytes(event.getSerializedSize());
  }

  @Override
  public void close() {
    pin.close();
  }
}
