package dev.ordinal.server.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.ordinal.proto.etcd.CompactionRequest;
import dev.ordinal.proto.etcd.Compare;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.LeaseGrantRequest;
import dev.ordinal.proto.etcd.LeaseLeasesRequest;
import dev.ordinal.proto.etcd.LeaseRevokeRequest;
import dev.ordinal.proto.etcd.LeaseTimeToLiveRequest;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Seeded requests on a few keys and leases. They avoid the differences that the manual lists. */
final class RandomRequests {
  /** At most twelve: on more, etcd's sort is not stable. */
  private static final List<String> KEYS =
      List.of("\0", "a", "a\0", "a/1", "a/2", "a0", "b", "b/1", "c", "\u00ff", "\u00ff\u00ff");

  private static final List<String> VALUES = List.of("", "x", "xx", "y", "\u00ff");
  private static final int LEASES = 3;

  private final Random random;
  private long revision;

  RandomRequests(long seed) {
    this.random = new Random(seed);
  }

  Message next(long latest) {
    revision = latest;
    int dice = random.nextInt(100);
    if (dice < 40) {
      return oneIn(40) ? duplicate() : validTxn();
    }
    if (dice < 88) {
      return dice < 62 ? range() : dice < 84 ? put() : delete();
    }
    return switch (dice) {
      case 88 -> CompactionRequest.newBuilder().setRevision(nearbyRevision()).build();
      case 89, 90 -> LeaseRevokeRequest.newBuilder().setID(lease()).build();
      case 91, 92 -> LeaseTimeToLiveRequest.newBuilder().setID(lease()).setKeys(oneIn(2)).build();
      case 93 -> LeaseLeasesRequest.getDefaultInstance();
      default -> LeaseGrantRequest.newBuilder().setID(lease()).setTTL(3_600 + dice).build();
    };
  }

  private boolean oneIn(int count) {
    return random.nextInt(count) == 0;
  }

  private ByteString any(List<String> texts) {
    return ByteString.copyFrom(
        texts.get(random.nextInt(texts.size())), StandardCharsets.ISO_8859_1);
  }

  private ByteString endOrNone(int oneIn) {
    return oneIn(oneIn) ? any(KEYS) : ByteString.EMPTY;
  }

  private long lease() {
    return 1L + random.nextInt(LEASES);
  }

  private long nearbyRevision() {
    return Math.max(1, revision + 1 - random.nextInt(oneIn(3) ? 60 : 10));
  }

  private long revisionOrNone(int oneIn) {
    return oneIn(oneIn) ? nearbyRevision() : 0;
  }

  private RangeRequest range() {
    RangeRequest.Builder range =
        RangeRequest.newBuilder()
            .setKey(any(KEYS))
            .setRangeEnd(oneIn(4) ? ByteString.copyFrom(new byte[1]) : endOrNone(2))
            .setLimit(oneIn(2) ? random.nextInt(4) : 0)
            .setRevision(revisionOrNone(5))
            .setKeysOnly(oneIn(5))
            .setCountOnly(oneIn(8));
    if (oneIn(3)) {
      range.setSortOrderValue(1 + random.nextInt(2)).setSortTargetValue(random.nextInt(5));
    }
    if (oneIn(4)) {
      range.setMinModRevision(revisionOrNone(3)).setMaxModRevision(revisionOrNone(3));
      range.setMinCreateRevision(revisionOrNone(3)).setMaxCreateRevision(revisionOrNone(3));
    }
    return range.build();
  }

  private PutRequest put() {
    PutRequest.Builder put = PutRequest.newBuilder().setKey(any(KEYS)).setPrevKv(oneIn(3));
    if (oneIn(12)) {
      return put.setIgnoreValue(true).setIgnoreLease(oneIn(2)).build();
    }
    put.setValue(any(VALUES));
    return (oneIn(12) ? put.setIgnoreLease(true) : put.setLease(oneIn(5) ? lease() : 0)).build();
  }

  private DeleteRangeRequest delete() {
    return DeleteRangeRequest.newBuilder()
        .setKey(any(KEYS))
        .setRangeEnd(endOrNone(4))
        .setPrevKv(oneIn(2))
        .build();
  }

  private TxnRequest duplicate() {
    RequestOp put = RequestOp.newBuilder().setRequestPut(put()).build();
    return TxnRequest.newBuilder().addFailure(put).addFailure(put).build();
  }

  private TxnRequest validTxn() {
    return Stream.generate(() -> txn(2))
        .filter(txn -> !EtcdModel.hasDuplicates(txn))
        .findFirst()
        .orElseThrow();
  }

  private TxnRequest txn(int depth) {
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    Stream.generate(this::compare).limit(random.nextInt(3)).forEach(txn::addCompare);
    Stream.generate(() -> op(depth)).limit(random.nextInt(6)).forEach(txn::addSuccess);
    Stream.generate(() -> op(depth)).limit(random.nextInt(4)).forEach(txn::addFailure);
    return txn.build();
  }

  private RequestOp op(int depth) {
    RequestOp.Builder op = RequestOp.newBuilder();
    return switch (random.nextInt(depth > 0 ? 8 : 7)) {
      case 0, 1, 2 -> op.setRequestRange(range()).build();
      case 3, 4, 5 -> op.setRequestPut(put()).build();
      case 6 -> op.setRequestDeleteRange(delete()).build();
      default -> op.setRequestTxn(txn(depth - 1)).build();
    };
  }

  private Compare compare() {
    Compare.Builder compare =
        Compare.newBuilder()
            .setKey(any(KEYS))
            .setRangeEnd(endOrNone(4))
            .setResultValue(random.nextInt(4))
            .setTargetValue(random.nextInt(5));
    return switch (compare.getTarget()) {
      case VERSION -> compare.setVersion(random.nextInt(5) - 1L).build();
      case CREATE -> compare.setCreateRevision(oneIn(3) ? 0 : nearbyRevision()).build();
      case MOD -> compare.setModRevision(oneIn(3) ? 0 : nearbyRevision()).build();
      case LEASE -> compare.setLease(oneIn(2) ? 0 : lease()).build();
      case VALUE, UNRECOGNIZED -> compare.setValue(any(VALUES)).build();
    };
  }
}
