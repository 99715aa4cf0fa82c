package dev.ordinal.server.etcd.call;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import io.grpc.MethodDescriptor;
import java.io.IOException;

/** Parses the requests of one method, within etcd's limits. */
final class RequestParser<Q> {
  /** etcd's default of {@code --max-request-bytes}. */
  static final int BYTES_MAX = 3 << 19;

  /** As many conditions and as many steps as a transaction of the journal may have. */
  private static final int ELEMENTS_MAX = 2 * Limits.STANDARD.operationsMax();

  private final Message prototype;
  private final Parser<? extends Message> parser;
  private final Class<Q> type;

  RequestParser(MethodDescriptor<Q, ?> method) {
    var marshaller = (MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller();
    this.prototype = EtcdMessages.requestOf(method);
    this.parser = DiscardUnknownFieldsParser.wrap(prototype.getParserForType());
    this.type = marshaller.getMessageClass();
  }

  /** Throws {@link EtcdFailure} or {@link RequestFailure}. */
  Q parse(byte[] bytes) {
    if (bytes.length > BYTES_MAX) {
      throw EtcdError.REQUEST_TOO_LARGE.failure();
    }
    try {
      // Two bytes can encode an object, so a long transaction is counted before it is decoded.
      if (prototype instanceof TxnRequest
          && bytes.length > 2 * ELEMENTS_MAX
          && elements(CodedInputStream.newInstance(bytes), true, 0) > ELEMENTS_MAX) {
        throw EtcdError.TOO_MANY_OPERATIONS.failure();
      }
      return type.cast(parser.parseFrom(bytes));
    } catch (IOException e) {
      throw Errors.malformed("not an encoded " + prototype.getDescriptorForType().getName());
    }
  }

  /** Counts the conditions and operations in a {@code TxnRequest}, or else a {@code RequestOp}. */
  private static int elements(CodedInputStream in, boolean isTxn, int depth) throws IOException {
    if (depth > 2 * Limits.BRANCH_DEPTH_MAX) {
      throw EtcdError.TOO_MANY_OPERATIONS.failure();
    }
    int count = 0;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int field = WireFormat.getTagFieldNumber(tag);
      boolean nests =
          isTxn
              ? field == TxnRequest.SUCCESS_FIELD_NUMBER || field == TxnRequest.FAILURE_FIELD_NUMBER
              : field == RequestOp.REQUEST_TXN_FIELD_NUMBER;
      count += isTxn ? 1 : 0;
      if (nests && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        int outer = in.pushLimit(in.readRawVarint32());
        count += elements(in, !isTxn, depth + 1);
        in.popLimit(outer);
      } else {
        in.skipField(tag);
      }
    }
    return count;
  }
}
