package dev.ordinal.server.etcd.service;

import com.google.common.collect.Iterables;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.ordinal.journal.record.Row;
import dev.ordinal.proto.etcd.DeleteRangeResponse;
import dev.ordinal.proto.etcd.KeyValue;
import dev.ordinal.proto.etcd.PutResponse;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.ResponseHeader;
import dev.ordinal.proto.etcd.ResponseOp;
import dev.ordinal.proto.etcd.TxnResponse;
import dev.ordinal.server.etcd.call.EtcdMessages;
import dev.ordinal.server.etcd.kv.KvResult;
import dev.ordinal.server.etcd.kv.RowSource;
import dev.ordinal.server.outbound.LargeMessage;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Encodes the results of the KV service. One without deferred rows becomes a whole message. */
final class KvResponses {
  private KvResponses() {}

  static LargeMessage of(KvResult result, ResponseHeader header) {
    return switch (result) {
      case KvResult.Rows rows -> range(rows, header);
      case KvResult.Written written -> put(written, header);
      case KvResult.Deleted deleted -> delete(deleted, header);
      case KvResult.Branched txn -> txn(txn, header);
    };
  }

  /** See {@link AnswerSize.Encoding}. */
  static long rowBytes(Row row, int valueBytes) {
    long bare = EtcdMessages.keyValue(row.key(), row.version(), true).getSerializedSize();
    return LargeMessage.elementBytes(
        bare + (valueBytes == 0 ? 0 : LargeMessage.elementBytes(valueBytes)));
  }

  private static LargeMessage range(KvResult.Rows result, ResponseHeader header) {
    RangeResponse.Builder head =
        RangeResponse.newBuilder()
            .setHeader(header)
            .setMore(result.more())
            .setCount(result.count());
    return with(
        result.rows(), result.keysOnly(), head, RangeResponse.KVS_FIELD_NUMBER, head::addKvs);
  }

  private static LargeMessage put(KvResult.Written result, ResponseHeader header) {
    PutResponse.Builder head = PutResponse.newBuilder().setHeader(header);
    return with(result.previous(), false, head, PutResponse.PREV_KV_FIELD_NUMBER, head::setPrevKv);
  }

  private static LargeMessage delete(KvResult.Deleted result, ResponseHeader header) {
    DeleteRangeResponse.Builder head =
        DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(result.count());
    return with(
        result.previous(),
        false,
        head,
        DeleteRangeResponse.PREV_KVS_FIELD_NUMBER,
        head::addPrevKvs);
  }

  /** {@code add} puts a row into the field {@code number} of {@code head}. */
  private static LargeMessage with(
      RowSource source,
      boolean keysOnly,
      Message.Builder head,
      int number,
      Consumer<KeyValue> add) {
    Function<Row, KeyValue> encode =
        row -> EtcdMessages.keyValue(row.key(), row.version(), keysOnly);
    return switch (source) {
      case RowSource.Held(List<Row> rows) -> {
        rows.forEach(row -> add.accept(encode.apply(row)));
        yield new LargeMessage.Whole(head.build());
      }
      case RowSource.Deferred(long bytes, Iterable<List<Row>> pages) ->
          new LargeMessage.Paged(
              head.build(),
              field(head, number),
              bytes,
              Iterables.transform(pages, page -> page.stream().map(encode).toList()));
    };
  }

  private static LargeMessage txn(KvResult.Branched result, ResponseHeader header) {
    TxnResponse.Builder head =
        TxnResponse.newBuilder().setHeader(header).setSucceeded(result.succeeded());
    List<LargeMessage> responses = result.results().stream().map(KvResponses::operation).toList();
    for (LargeMessage response : responses) {
      if (!(response instanceof LargeMessage.Whole(ResponseOp whole))) {
        return new LargeMessage.Nested(
            head.clearResponses().build(),
            field(head, TxnResponse.RESPONSES_FIELD_NUMBER),
            responses);
      }
      head.addResponses(whole);
    }
    return new LargeMessage.Whole(head.build());
  }

  /**
   * As in etcd, the header of an operation has only its revision, and that of a transaction none.
   */
  private static LargeMessage operation(KvResult result) {
    long revision = result instanceof KvResult.Branched ? 0 : result.revision();
    LargeMessage response = of(result, ResponseHeader.newBuilder().setRevision(revision).build());
    ResponseOp.Builder op = ResponseOp.newBuilder();
    int number =
        switch (result) {
          case KvResult.Rows _ -> ResponseOp.RESPONSE_RANGE_FIELD_NUMBER;
          case KvResult.Written _ -> ResponseOp.RESPONSE_PUT_FIELD_NUMBER;
          case KvResult.Deleted _ -> ResponseOp.RESPONSE_DELETE_RANGE_FIELD_NUMBER;
          case KvResult.Branched _ -> ResponseOp.RESPONSE_TXN_FIELD_NUMBER;
        };
    return response instanceof LargeMessage.Whole(Message whole)
        ? new LargeMessage.Whole(op.setField(field(op, number), whole).build())
        : new LargeMessage.Nested(op.build(), field(op, number), List.of(response));
  }

  private static FieldDescriptor field(Message.Builder message, int number) {
    return message.getDescriptorForType().findFieldByNumber(number);
  }
}
