package dev.ordinal.chaos.load;

import com.google.protobuf.ByteString;
import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenGuard;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTenure;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.proto.etcd.Compare;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.KeyValue;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.server.etcd.kv.EtcdKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the transactions of a history as etcd's, with the same meaning. Two kinds of keys above
 * {@link Workload#KEYS} supply what etcd lacks: the label of a transaction, and tombstones.
 */
final class EtcdTerms {
  /** Each transaction writes its ID here, so that the journal tells who sent it. */
  private static final String SENDER = "~~sender";

  /** A comparison does not see that a key came and went. So each deletion leaves a key here. */
  private static final String DELETED = "~~deleted/";

  private EtcdTerms() {}

  /** Null for what etcd cannot do: counters, pools, gangs, and a time to live without a lease. */
  static @Nullable TxnRequest txn(SeenTransaction transaction) {
    Reading reading = transaction.reading();
    List<Range> read = reading == null ? List.of() : reading.ranges();
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (SeenChange change : transaction.changes()) {
      switch (change) {
        case SeenChange.Put(String key, String text) ->
            txn.addSuccessBuilder().setRequestPut(put(key, text));
        case SeenChange.Attach(String key, String text, SeenTenure.Leased(long lease)) ->
            txn.addSuccessBuilder().setRequestPut(put(key, text).setLease(lease));
        case SeenChange.Delete(Range range) -> delete(range, read, txn);
        case SeenChange.Attach _,
            SeenChange.Create _,
            SeenChange.Add _,
            SeenChange.Claim _,
            SeenChange.OnPools _,
            SeenChange.Gang _ -> {
          return null;
        }
      }
    }
    if (reading != null) {
      for (Range range : read) {
        txn.addCompare(unchangedSince(range, reading.order()));
        txn.addCompare(unchangedSince(Range.of(DELETED + range.from()), reading.order()));
      }
    }
    for (SeenGuard guard : transaction.conditions()) {
      Compare.Builder absent = isEmpty(Range.of(guard.key()));
      txn.addCompare(
          guard instanceof SeenGuard.Absent
              ? absent
              : absent.setResult(Compare.CompareResult.GREATER));
    }
    txn.addSuccessBuilder().setRequestPut(put(SENDER, transaction.id()));
    return txn.build();
  }

  /** The tombstone is named after the range in which clients read these keys. */
  private static void delete(Range range, List<Range> read, TxnRequest.Builder txn) {
    Range seenIn = read.stream().filter(it -> it.contains(range.from())).findAny().orElse(range);
    TxnRequest.Builder nested = txn.addSuccessBuilder().getRequestTxnBuilder();
    nested.addCompare(isEmpty(range));
    nested
        .addFailureBuilder()
        .setRequestDeleteRange(
            DeleteRangeRequest.newBuilder().setKey(start(range)).setRangeEnd(end(range)));
    nested.addFailureBuilder().setRequestPut(put(DELETED + seenIn.from(), ""));
  }

  private static Compare.Builder unchangedSince(Range range, long revision) {
    return compare(range, Compare.CompareTarget.MOD)
        .setResult(Compare.CompareResult.LESS)
        .setModRevision(revision + 1);
  }

  private static Compare.Builder isEmpty(Range range) {
    return compare(range, Compare.CompareTarget.CREATE).setCreateRevision(0);
  }

  private static Compare.Builder compare(Range range, Compare.CompareTarget target) {
    return Compare.newBuilder().setKey(start(range)).setRangeEnd(end(range)).setTarget(target);
  }

  private static PutRequest.Builder put(String key, String text) {
    return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(text));
  }

  static RangeRequest.Builder range(Range range) {
    return RangeRequest.newBuilder().setKey(start(range)).setRangeEnd(end(range));
  }

  static ByteString start(Range range) {
    return bytes(range.from().isEmpty() ? "\0" : range.from());
  }

  static ByteString end(Range range) {
    return range.isOneKey() ? ByteString.EMPTY : bytes(range.until());
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFrom(text, StandardCharsets.ISO_8859_1);
  }

  static SeenRow row(KeyValue pair) {
    return new SeenRow(
        pair.getKey().toString(StandardCharsets.ISO_8859_1),
        new SeenContent.Text(pair.getValue().toString(StandardCharsets.ISO_8859_1)),
        pair.getModRevision());
  }

  /**
   * A record of the native journal as etcd's clients see it. One without a sender counts as the end
   * of leases, so the judge refuses it if it changes anything else.
   */
  static JournalEntry entry(JournalEntry stored) {
    String id = JournalEntry.ENDED;
    List<JournalEntry.Effect> effects = new ArrayList<>();
    for (JournalEntry.Effect effect : stored.effects()) {
      String key = effect.key().replaceFirst("^" + EtcdKeys.PREFIX, "");
      if (key.equals(SENDER) && effect.content() instanceof SeenContent.Text(String sender)) {
        id = sender;
      } else if (!key.startsWith(DELETED)) {
        effects.add(new JournalEntry.Effect(key, effect.content()));
      }
    }
    return new JournalEntry(stored.order(), id, effects);
  }
}
