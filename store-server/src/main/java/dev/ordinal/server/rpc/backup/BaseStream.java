package dev.ordinal.server.rpc.backup;

import com.google.protobuf.ByteString;
import dev.ordinal.journal.backup.StateHasher;
import dev.ordinal.journal.codec.BackupCodec;
import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.SideEffects.Tie;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.SavedState;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.proto.backup.v1.BaseHeader;
import dev.ordinal.proto.backup.v1.BasePart;
import dev.ordinal.proto.backup.v1.BaseTrailer;
import dev.ordinal.proto.backup.v1.LeaseList;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.membership.Roster;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Produces the parts of one base. It keeps nothing open between two parts: rows are read at the
 * base's order ID, like the pages of any scan.
 */
final class BaseStream {
  private static final int PART_BYTES = 1 << 20;
  private static final PageLimit PAGE = new PageLimit(16_384, PART_BYTES, true);

  /** An upper bound for the encoded size of a lease, or of a tie without its key. */
  private static final int ENTRY_BYTES = 48;

  private final DataFolder folder;
  private final long order;
  private final BaseHeader header;
  private final StateHasher hasher;
  private final Deque<LeaseImage> leases;

  /** Null after the last row. */
  private @Nullable Key nextKey = Key.EMPTY;

  /** Takes the present state of {@code folder}, and may block meanwhile. */
  BaseStream(DataFolder folder, long completeAtMillis, FeatureLevel known) {
    SavedState saved = folder.state().saved();
    Head head = saved.head();
    Interlude.Settings settings =
        new Interlude.Settings(head.settings(), head.retention()).shownAt(known);
    this.folder = folder;
    this.order = head.order().order();
    this.hasher = new StateHasher(settings, saved.leases());
    this.leases = new ArrayDeque<>(saved.leases());
    this.header =
        BaseHeader.newBuilder()
            .setCluster(folder.identity().clusterId().toString())
            .setHistory(head.history())
            .setOrder(order)
            .setSlot(head.slot().slot())
            .setJournalDigest(ByteString.copyFrom(head.order().digest().bytes()))
            .setClockMillis(head.clock().millis())
            .setCompleteAtMillis(completeAtMillis)
            .setSettings(BackupCodec.toMessage(settings))
            .setProfile(folder.profile().label())
            .setLeasesMade(head.leasesMade())
            .setSessionsOpened(head.sessionsOpened())
            .setTimeMillis(head.times().lastMillis())
            .setBytesEstimate(folder.state().size().liveBytes())
            .build();
  }

  BasePart header() {
    return BasePart.newBuilder().setHeader(header).build();
  }

  /** The next part after the header. The last one is the trailer. */
  BasePart next() {
    BasePart.Builder part = BasePart.newBuilder();
    Key from = nextKey;
    if (!leases.isEmpty()) {
      part.setLeases(nextLeases());
    } else if (from != null) {
      part.setRows(rowsFrom(from));
    } else {
      part.setTrailer(BaseTrailer.newBuilder().setDigest(BackupCodec.toMessage(hasher.finish())));
    }
    return part.build();
  }

  private LeaseList nextLeases() {
    LeaseList.Builder list = LeaseList.newBuilder();
    long bytes = 0;
    while (!leases.isEmpty() && bytes < PART_BYTES) {
      LeaseImage lease = leases.remove();
      long id = lease.header().id();
      list.addLeases(BackupCodec.toMessage(lease.header().terms()));
      bytes += ENTRY_BYTES;
      for (Key key : lease.keys()) {
        bytes += add(new Tie(id, key, 0, false), list);
      }
      for (var claim : lease.claims().entrySet()) {
        bytes += add(new Tie(id, claim.getKey(), claim.getValue(), false), list);
      }
    }
    return list.build();
  }

  private static int add(Tie tie, LeaseList.Builder list) {
    list.addTies(BackupCodec.toMessage(tie));
    return ENTRY_BYTES + tie.key().length();
  }

  private ByteString rowsFrom(Key from) {
    ScanPage page = folder.journal().reader().scan(new KeyRange(from, null), order, PAGE);
    nextKey = page.resumeAt();
    page.rows().stream().filter(row -> !Roster.ROWS.contains(row.key())).forEach(hasher::add);
    return BackupCodec.encodeRows(page.rows());
  }
}
