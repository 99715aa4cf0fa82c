package dev.ordinal.client.internal.feed;

import static dev.ordinal.client.internal.wire.RecordDecoder.DELIMITED;
import static dev.ordinal.client.internal.wire.RecordDecoder.TAG_SHIFT;

import com.google.protobuf.CodedInputStream;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.internal.wire.RecordDecoder;
import dev.ordinal.proto.store.v1.Records;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * One message of a subscription, with its records decoded by {@link RecordDecoder}.
 *
 * @param reply all of the message but its records
 * @param bytes its encoded size
 */
public record FeedMessage(SubscribeReply reply, List<JournalRecord> records, int bytes) {
  /** The RPC {@code Subscribe}, with these messages as its replies. */
  static final MethodDescriptor<SubscribeRequest, FeedMessage> SUBSCRIBE =
      StoreGrpc.getSubscribeMethod().toBuilder(
              StoreGrpc.getSubscribeMethod().getRequestMarshaller(), new Marshaller())
          .build();

  public static FeedMessage decode(byte[] encoded) throws IOException {
    CodedInputStream in = CodedInputStream.newInstance(encoded);
    SubscribeReply.Builder reply = SubscribeReply.newBuilder();
    List<JournalRecord> records = new ArrayList<>();
    while (!in.isAtEnd()) {
      int from = in.getTotalBytesRead();
      int tag = in.readTag();
      if (tag == (SubscribeReply.RECORDS_FIELD_NUMBER << TAG_SHIFT | DELIMITED)) {
        reply.setRecords(Records.getDefaultInstance());
        addRecords(in, records);
      } else {
        in.skipField(tag);
        reply.mergeFrom(encoded, from, in.getTotalBytesRead() - from);
      }
    }
    return new FeedMessage(reply.build(), records, encoded.length);
  }

  private static void addRecords(CodedInputStream in, List<JournalRecord> records)
      throws IOException {
    int outer = in.pushLimit(in.readRawVarint32());
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (tag == (Records.RECORDS_FIELD_NUMBER << TAG_SHIFT | DELIMITED)) {
        int all = in.pushLimit(in.readRawVarint32());
        records.add(RecordDecoder.decode(in));
        in.popLimit(all);
      } else {
        in.skipField(tag);
      }
    }
    in.popLimit(outer);
  }

  private static final class Marshaller implements MethodDescriptor.Marshaller<FeedMessage> {
    @Override
    public InputStream stream(FeedMessage message) {
      throw new IllegalStateException("a client sends no replies");
    }

    /** The length is known unless the message is compressed. */
    @Override
    public FeedMessage parse(InputStream stream) {
      try {
        if (!(stream instanceof KnownLength)) {
          return decode(stream.readAllBytes());
        }
        byte[] encoded = new byte[stream.available()];
        new DataInputStream(stream).readFully(encoded);
        return decode(encoded);
      } catch (IOException | IllegalArgumentException e) {
        throw Status.INTERNAL
            .withDescription("the store sent a malformed message of a subscription")
            .withCause(e)
            .asRuntimeException();
      }
    }
  }
}
