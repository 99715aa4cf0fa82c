package dev.ordinal.server.backup;

import dev.ordinal.journal.backup.LeaseReplay;
import dev.ordinal.journal.codec.BackupCodec;
import dev.ordinal.journal.codec.RecordCodec;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.state.RecordChain;
import dev.ordinal.journal.store.StateLoader;
import dev.ordinal.proto.backup.v1.BaseHeader;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.Change;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.proto.backup.v1.LeaseList;
import dev.ordinal.proto.backup.v1.ReplicatedSettings;
import dev.ordinal.proto.backup.v1.StateDigest;
import dev.ordinal.server.membership.Roster;
import java.nio.file.Path;
import java.util.List;

/**
 * Replays a base and its changes up to an order ID (I27). Rows go to a database, and the rest stays
 * in memory. It drops the certificate names of members, because a restored store has new members.
 */
final class BackupReplay implements BackupSink {
  private enum Stage {
    HEADER,
    BASE,
    CHANGES,
    PAST_THE_ORDER
  }

  private final StateLoader rows;
  private final long wanted;
  private Stage stage = Stage.HEADER;
  private BaseHeader header = BaseHeader.getDefaultInstance();
  private RecordChain chain = new RecordChain(0, Digest.START);
  private LeaseReplay leases = new LeaseReplay(0);
  private Interlude.Settings settings = settings(header.getSettings());
  private long rowCount;
  private long clockMillis;
  private long timeMillis;

  /** The last slot of the source's log that the state reflects. */
  private long slot;

  /** Makes the database in {@code dir}, whose parent must exist. */
  BackupReplay(Path dir, long wanted) {
    this.rows = new StateLoader(dir);
    this.wanted = wanted;
  }

  @Override
  public void add(BasePart part) {
    if (stage != (part.hasHeader() ? Stage.HEADER : Stage.BASE)) {
      throw new BackupRefused("the parts of the base are out of order: " + part.getKindCase());
    }
    try {
      switch (part.getKindCase()) {
        case HEADER -> begin(part.getHeader());
        case LEASES -> addLeases(part.getLeases());
        case ROWS -> addRows(BackupCodec.decodeRows(part.getRows()));
        case TRAILER -> end(part.getTrailer().getDigest());
        case KIND_NOT_SET -> throw newer("a kind of data");
      }
    } catch (IllegalArgumentException e) {
      throw new BackupRefused("the base is damaged: " + e.getMessage(), e);
    }
  }

  private void begin(BaseHeader first) {
    if (first.getOrder() > wanted) {
      throw new BackupRefused(
          "the base is at order ID %d, after order ID %d: use an older base"
              .formatted(first.getOrder(), wanted));
    }
    header = first;
    chain = new RecordChain(first.getOrder(), Digest.wrap(first.getJournalDigest().toByteArray()));
    leases = new LeaseReplay(first.getLeasesMade());
    settings = settings(first.getSettings());
    clockMillis = first.getClockMillis();
    timeMillis = first.getTimeMillis();
    slot = first.getSlot();
    stage = Stage.BASE;
  }

  private static Interlude.Settings settings(ReplicatedSettings message) {
    if (message.getFeatureLevel() > FeatureLevel.NEWEST.number()) {
      throw newer("feature level " + message.getFeatureLevel());
    }
    return BackupCodec.settings(message);
  }

  private static BackupRefused newer(String what) {
    return new BackupRefused(
        "the backup has %s that this version does not know: use a newer version".formatted(what));
  }

  private void addLeases(LeaseList list) {
    leases.apply(BackupCodec.terms(list.getLeasesList()), BackupCodec.ties(list.getTiesList()));
  }

  private void addRows(List<Row> all) {
    List<Row> kept = all.stream().filter(row -> !Roster.ROWS.contains(row.key())).toList();
    rows.addRows(kept);
    rowCount += kept.size();
  }

  private void end(StateDigest expected) {
    int leaseCount = leases().size();
    if (expected.getRows() != rowCount || expected.getLeases() != leaseCount) {
      throw new BackupRefused(
          "the base has %d of its %d rows, and %d of its %d leases: a part is missing"
              .formatted(rowCount, expected.getRows(), leaseCount, expected.getLeases()));
    }
    rows.endRows();
    stage = Stage.CHANGES;
  }

  @Override
  public boolean add(ChangeBatch batch) {
    requireWholeBase();
    if (stage == Stage.PAST_THE_ORDER) {
      return false;
    }
    if (batch.getHistory() != header.getHistory()) {
      throw new BackupRefused(
          "the changes are of history %016x, but the base is of history %016x"
              .formatted(batch.getHistory(), header.getHistory()));
    }
    try {
      for (Change change : BackupCodec.decodeChanges(batch.getChanges())) {
        if (change.getOrder() > wanted && chain.order() == wanted) {
          stage = Stage.PAST_THE_ORDER;
          return false;
        }
        apply(change);
      }
    } catch (IllegalArgumentException e) {
      throw new BackupRefused(
          "the changes after order ID %d are damaged: %s".formatted(chain.order(), e.getMessage()),
          e);
    }
    return true;
  }

  private void apply(Change change) {
    long follows = change.hasRecord() ? change.getOrder() - 1 : change.getOrder();
    if (follows > chain.order()) {
      throw new BackupRefused(
          "the backup has a gap: order IDs %d to %d are missing"
              .formatted(chain.order() + 1, follows));
    }
    if (follows < chain.order()) {
      return;
    }
    if (change.hasRecord()) {
      commit(RecordCodec.fromMessage(change.getRecord()));
      leases.apply(
          BackupCodec.terms(change.getLeasesList()), BackupCodec.ties(change.getTiesList()));
    } else if (change.getSlot() >= slot) {
      settings = change.hasSettings() ? changed(change.getSettings()) : settings;
      leases.apply(BackupCodec.interlude(change));
      slot = change.getSlot();
    }
  }

  /**
   * A message without a retention policy has only a level. The level never falls, although an older
   * program may have saved a lower one.
   */
  private Interlude.Settings changed(ReplicatedSettings message) {
    Interlude.Settings sent = settings(message);
    Interlude.Settings rest = message.hasRetention() ? sent : settings;
    FeatureLevel level = sent.level().max(settings.level());
    return new Interlude.Settings(level, rest.quotaBytes(), rest.retention());
  }

  private void commit(JournalRecord record) {
    chain.add(record);
    for (Effect effect : record.effects()) {
      if (!Roster.ROWS.contains(effect.key())) {
        rows.apply(record.order(), effect);
        rowCount += (effect.state().exists() ? 1 : 0) - (effect.priorOrder() == 0 ? 0 : 1);
      }
    }
    clockMillis = record.origin().clockMillis();
    timeMillis = record.origin().stamp().timeMillis();
    slot = record.origin().slot();
  }

  private void requireWholeBase() {
    if (stage == Stage.HEADER || stage == Stage.BASE) {
      throw new BackupRefused("the base is incomplete: its end is missing");
    }
  }

  /** Returns the rows. Throws {@link BackupRefused} unless the wanted order ID was reached. */
  StateLoader completeRows() {
    requireWholeBase();
    if (chain.order() != wanted) {
      throw new BackupRefused(
          "the backup ends at order ID %d, before order ID %d".formatted(chain.order(), wanted));
    }
    return rows;
  }

  BaseHeader header() {
    return header;
  }

  Digest journalDigest() {
    return chain.digest();
  }

  Interlude.Settings settings() {
    return settings;
  }

  List<LeaseImage> leases() {
    return leases.images(clockMillis);
  }

  long leasesMade() {
    return leases.madeCount();
  }

  long rowCount() {
    return rowCount;
  }

  /** The replicated time of the state. */
  long clockMillis() {
    return clockMillis;
  }

  /** The wall-clock time of its last record; 0 if that has none. */
  long timeMillis() {
    return timeMillis;
  }

  @Override
  public void close() {
    rows.close();
  }
}
