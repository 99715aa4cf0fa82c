package dev.ordinal.server.backup;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.journal.backup.StateHasher;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.settings.StoreSettings;
import dev.ordinal.journal.state.Clock;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.state.WallTimes;
import dev.ordinal.journal.validation.Horizon;
import dev.ordinal.server.config.Profile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Decides where a restored store begins. The result is equal on all its nodes. */
final class FirstHead {
  /** Not 0, from where a new node would replay the log onto an empty state. */
  static final long SLOT = 1;

  private FirstHead() {}

  static Head of(RestorePlan plan, Profile profile, long history, BackupReplay state) {
    long order = plan.archiveEnd() + plan.margin();
    Interlude.Settings settings = state.settings();
    Digest start = fingerprint(plan, profile, state);
    long seed = ByteBuffer.wrap(start.bytes()).getLong();
    Head restored =
        new Head(
            history,
            new Head.SlotTip(SLOT, start, start),
            new Head.OrderTip(plan.order(), 0, state.journalDigest(), 0),
            new Horizon(0, profile.horizon()),
            new Clock(state.clockMillis(), 0, 0),
            state.leasesMade(),
            Beginnings.sessionsAfter(state.header().getSessionsOpened(), seed),
            Retention.initial(settings.retention()),
            new StoreSettings(settings.level(), settings.quotaBytes()),
            new WallTimes(state.timeMillis(), state.timeMillis(), List.of()));
    return Beginnings.at(order, restored);
  }

  /**
   * Starts the hash chain of the log. Nodes that were restored to different states therefore never
   * accept each other's entries (I10). The journal's digest stands for the rows.
   */
  private static Digest fingerprint(RestorePlan plan, Profile profile, BackupReplay state) {
    List<LeaseImage> leases = state.leases();
    Hasher hasher =
        Hashing.sha256()
            .newHasher()
            .putString(plan.cluster() + " " + profile.label(), StandardCharsets.UTF_8)
            .putLong(plan.archiveEnd())
            .putBytes(state.journalDigest().bytes())
            .putBytes(new StateHasher(state.settings(), leases).finish().terms().bytes())
            .putLong(state.clockMillis())
            .putLong(state.leasesMade())
            .putLong(state.header().getSessionsOpened());
    leases.forEach(lease -> hasher.putLong(lease.header().deadlineMillis()));
    return Digest.wrap(hasher.hash().asBytes());
  }
}
