package dev.ordinal.server.etcd.service;

import dev.ordinal.journal.record.Row;
import dev.ordinal.proto.etcd.DeleteRangeResponse;
import dev.ordinal.proto.etcd.PutResponse;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.ResponseHeader;
import dev.ordinal.proto.etcd.ResponseOp;
import dev.ordinal.proto.etcd.TxnResponse;
import dev.ordinal.server.etcd.call.EtcdMessages;
import dev.ordinal.server.etcd.kv.KvResult;

/** Encodes the results of the KV service. */
final class KvResponses {
  private KvResponses() {}

  static RangeResponse range(KvResult.Rows result, ResponseHeader header) {
    RangeResponse.Builder response =
        RangeResponse.newBuilder()
            .setHeader(header)
            .setMore(result.more())
            .setCount(result.count());
    for (Row row : result.rows()) {
      response.addKvs(EtcdMessages.keyValue(row.key(), row.version(), result.keysOnly()));
    }
    return response.build();
  }

  static PutResponse put(KvResult.Written result, ResponseHeader header) {
    PutResponse.Builder response = PutResponse.newBuilder().setHeader(header);
    Row previous = result.previous();
    if (previous != null) {
      response.setPrevKv(EtcdMessages.keyValue(previous.key(), previous.version()));
    }
    return response.build();
  }

  static DeleteRangeResponse delete(KvResult.Deleted result, ResponseHeader header) {
    DeleteRangeResponse.Builder response =
        DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(result.count());
    for (Row row : result.previous()) {
      response.addPrevKvs(EtcdMessages.keyValue(row.key(), row.version()));
    }
    return response.build();
  }

  static TxnResponse txn(KvResult.Branched result, ResponseHeader header) {
    TxnResponse.Builder response =
        TxnResponse.newBuilder().setHeader(header).setSucceeded(result.succeeded());
    result.results().forEach(each -> response.addResponses(nested(each)));
    return response.build();
  }

  /**
   * As in etcd, the header of an operation has only its revision, and that of a transaction none.
   */
  private static ResponseOp nested(KvResult result) {
    ResponseHeader header = ResponseHeader.newBuilder().setRevision(result.revision()).build();
    ResponseOp.Builder op = ResponseOp.newBuilder();
    switch (result) {
      case KvResult.Rows rows -> op.setResponseRange(range(rows, header));
      case KvResult.Written written -> op.setResponsePut(put(written, header));
      case KvResult.Deleted deleted -> op.setResponseDeleteRange(delete(deleted, header));
      case KvResult.Branched txn ->
          op.setResponseTxn(txn(txn, ResponseHeader.getDefaultInstance()));
    }
    return op.build();
  }
}
