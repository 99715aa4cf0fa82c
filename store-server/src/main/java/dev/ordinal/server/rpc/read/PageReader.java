package dev.ordinal.server.rpc.read;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.journal.codec.RowCodec;
import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.store.HolderPage;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.server.api.StoreApi;
import java.time.InstantSource;
import java.util.List;

/** Reads pages of the state as of one order ID. */
public final class PageReader {
  static final long BYTES_MAX = 1 << 20;

  private final SnapshotReader reader;
  private final long history;
  private final InstantSource now;

  public PageReader(StoreApi store) {
    this(store.snapshots(), store.status().head().history(), InstantSource.system());
  }

  public PageReader(SnapshotReader reader, long history, InstantSource now) {
    this.reader = reader;
    this.history = history;
    this.now = now;
  }

  public ReadReply read(ReadQuery query, long order) {
    PageLimit limit = new PageLimit(query.rowsMax(), BYTES_MAX);
    KeyRange range = query.range();
    Key from = query.resumeAt();
    return page(
        range == null
            ? reader.read(query.keysLeft(), order, limit)
            : reader.scan(from == null ? range : ReadQuery.rest(range, from), order, limit),
        order,
        query.keysOnly());
  }

  /** One page of holders, at the last order ID. */
  public ReadReply holders(HolderQuery query) {
    HolderPage found =
        reader.holders(query.pool(), query.rows(), new PageLimit(query.rowsMax(), BYTES_MAX));
    return page(found.page(), found.order(), false);
  }

  /** The first page of {@code keys}, ascending, at the last order ID. */
  public ReadReply readLast(List<Key> keys, PageLimit limit) {
    long order = reader.lastOrder();
    return page(reader.read(keys, order, limit), order, false);
  }

  private ReadReply page(ScanPage page, long order, boolean keysOnly) {
    ReadReply.Builder reply = ReadReply.newBuilder().setOrder(order).setHistory(history);
    for (Row row : page.rows()) {
      reply.addRows(RowCodec.toMessage(row, keysOnly, reader.deadlineMillis(row.version(), now)));
    }
    Key resumeAt = page.resumeAt();
    if (resumeAt != null) {
      reply.setContinuation(bytes(resumeAt));
    }
    return reply.build();
  }

  public static ByteString bytes(Key key) {
    return UnsafeByteOperations.unsafeWrap(key.bytes());
  }
}
