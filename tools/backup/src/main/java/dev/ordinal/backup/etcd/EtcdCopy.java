package dev.ordinal.backup.etcd;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.journal.codec.BackupCodec;
import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.LeaseBounds;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.backup.v1.BaseHeader;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.etcd.KeyValue;
import dev.ordinal.server.backup.BackupSink;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.etcd.kv.EtcdKeys;
import java.util.List;
import java.util.function.LongConsumer;

/** Streams etcd's keys at one revision, and its leases, as the base of a backup. For one use. */
public final class EtcdCopy {
  private final EtcdSource source;
  private final EtcdSource.EtcdState state;
  private final BackupSink sink;
  private final Profile profile;
  private final ImportedLeases leases;
  private long copied;

  public EtcdCopy(EtcdSource source, EtcdSource.EtcdState state, BackupSink sink, Profile profile) {
    this.profile = profile;
    this.leases = new ImportedLeases(LeaseBounds.of(profile.horizon()));
    this.source = source;
    this.state = state;
    this.sink = sink;
  }

  /**
   * Throws {@link BackupException} if etcd fails, or has something that the store cannot hold.
   *
   * @param progress gets the number of keys that are copied so far
   */
  public void run(LongConsumer progress) {
    sink.add(BasePart.newBuilder().setHeader(header()).build());
    // After the revision was chosen: a lease that is missing now has ended since.
    for (long lease : source.leases()) {
      var times = source.timeToLive(lease);
      if (times.getGrantedTTL() > 0) {
        leases.add(lease, times.getGrantedTTL(), times.getTTL());
      }
      progress.accept(0);
    }
    source.scan(
        state.revision(),
        page -> {
          add(page);
          progress.accept(copied);
        });
    // The sink compares the count of its rows with etcd's own.
    BasePart.Builder end = BasePart.newBuilder();
    end.getTrailerBuilder().getDigestBuilder().setRows(state.keys()).setLeases(leases.count());
    sink.add(end.build());
  }

  /** The digest starts the journal's hash chain, so it only has to identify the source. */
  private BaseHeader header() {
    Hasher origin = Hashing.sha256().newHasher().putLong(state.cluster()).putLong(state.revision());
    var settings = new Interlude.Settings(FeatureLevel.NEWEST, 0, RetentionPolicy.STANDARD);
    return BaseHeader.newBuilder()
        .setOrder(state.revision())
        .setJournalDigest(ByteString.copyFrom(origin.hash().asBytes()))
        .setSettings(BackupCodec.toMessage(settings))
        .setProfile(profile.label())
        .setTimeMillis(System.currentTimeMillis())
        .build();
  }

  private void add(List<KeyValue> page) {
    List<Row> rows = page.stream().map(EtcdCopy::toRow).toList();
    for (Row row : rows) {
      if (row.version().lease() != Version.NO_LEASE) {
        leases.attach(row.version().lease(), row.key());
      }
    }
    sink.add(BasePart.newBuilder().setLeases(leases.take()).build());
    sink.add(BasePart.newBuilder().setRows(BackupCodec.encodeRows(rows)).build());
    copied += rows.size();
  }

  private static Row toRow(KeyValue pair) {
    int keyBytesMax = Limits.STANDARD.keyBytesMax() - EtcdKeys.PREFIX.length();
    requireWithin(pair, "key", pair.getKey().size(), keyBytesMax);
    requireWithin(pair, "value", pair.getValue().size(), Limits.STANDARD.valueBytesMax());
    return new Row(
        EtcdKeys.stored(pair.getKey().toByteArray()),
        new Version(
            pair.getModRevision(),
            new KeyState.Stored(Value.wrap(pair.getValue().toByteArray())),
            new KeyAge(pair.getCreateRevision(), pair.getVersion()),
            pair.getLease()));
  }

  private static void requireWithin(KeyValue pair, String part, int bytes, int bytesMax) {
    if (bytes > bytesMax) {
      ByteString start = pair.getKey().substring(0, Math.min(pair.getKey().size(), 200));
      throw Kind.REFUSED.of(
          "the %s of '%s' has %d bytes, and Ordinal allows %d: shorten or delete it in etcd",
          part, Key.wrap(start.toByteArray()), bytes, bytesMax);
    }
  }
}
