package dev.ordinal.server.etcd;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.LeaseGrantRequest;
import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Short forms of etcd's requests. */
final class Etcd {
  private static final long SECONDS_MAX = 30;

  private Etcd() {}

  static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  static KVGrpc.KVBlockingStub kv(Channel member) {
    return KVGrpc.newBlockingStub(member).withDeadlineAfter(SECONDS_MAX, TimeUnit.SECONDS);
  }

  static LeaseGrpc.LeaseBlockingStub leases(Channel member) {
    return LeaseGrpc.newBlockingStub(member).withDeadlineAfter(SECONDS_MAX, TimeUnit.SECONDS);
  }

  static PutRequest.Builder putOf(String key, String value) {
    return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value));
  }

  /** Returns its revision. */
  static long put(Channel member, String key, String value) {
    return kv(member).put(putOf(key, value).build()).getHeader().getRevision();
  }

  static RangeResponse get(Channel member, String key) {
    return kv(member).range(RangeRequest.newBuilder().setKey(bytes(key)).build());
  }

  /** The keys that start with {@code name} and a slash. */
  static RangeRequest.Builder under(String name) {
    return RangeRequest.newBuilder().setKey(bytes(name + "/")).setRangeEnd(bytes(name + "0"));
  }

  /** Returns its ID. */
  static long grant(Channel member, long seconds) {
    return leases(member)
        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(seconds).build())
        .getID();
  }

  static RequestOp op(PutRequest.Builder put) {
    return RequestOp.newBuilder().setRequestPut(put).build();
  }

  static DeleteRangeRequest.Builder deletionUnder(String name) {
    return DeleteRangeRequest.newBuilder().setKey(bytes(name + "/")).setRangeEnd(bytes(name + "0"));
  }

  static void fill(ManagedChannel etcd, String name, int keys) {
    fill(etcd, name, keys, 0);
  }

  static void fill(ManagedChannel etcd, String name, int keys, long lease) {
    List<RequestOp> puts =
        IntStream.range(0, keys)
            .mapToObj(i -> op(putOf("%s/%05d".formatted(name, i), "v").setLease(lease)))
            .toList();
    for (List<RequestOp> part : Lists.partition(puts, 128)) {
      var _ = kv(etcd).txn(TxnRequest.newBuilder().addAllSuccess(part).build());
    }
  }
}
