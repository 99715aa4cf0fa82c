package dev.ordinal.server.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.ordinal.proto.etcd.CompactionRequest;
import dev.ordinal.proto.etcd.CompactionResponse;
import dev.ordinal.proto.etcd.Compare;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.DeleteRangeResponse;
import dev.ordinal.proto.etcd.KeyValue;
import dev.ordinal.proto.etcd.LeaseGrantRequest;
import dev.ordinal.proto.etcd.LeaseGrantResponse;
import dev.ordinal.proto.etcd.LeaseLeasesRequest;
import dev.ordinal.proto.etcd.LeaseLeasesResponse;
import dev.ordinal.proto.etcd.LeaseRevokeRequest;
import dev.ordinal.proto.etcd.LeaseRevokeResponse;
import dev.ordinal.proto.etcd.LeaseTimeToLiveRequest;
import dev.ordinal.proto.etcd.LeaseTimeToLiveResponse;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.PutResponse;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.ResponseHeader;
import dev.ordinal.proto.etcd.ResponseOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.TxnResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A plain model of etcd's KV and Lease services: a copy of all keys for every revision. It shares
 * no code with the server. Leases never expire, and response headers have only their revision.
 */
final class EtcdModel {
  private static final Comparator<ByteString> BYTES =
      ByteString.unsignedLexicographicalComparator();

  private final List<NavigableMap<ByteString, KeyValue>> history = new ArrayList<>();
  private final Map<Long, Long> leases = new TreeMap<>();
  private long compacted;

  /** The keys during a request, and whether it has changed any. */
  private NavigableMap<ByteString, KeyValue> keys = new TreeMap<>(BYTES);

  private boolean changed;

  EtcdModel() {
    history.add(new TreeMap<>(BYTES));
  }

  long revision() {
    return history.size();
  }

  /** Throws {@link StatusRuntimeException} as etcd would. */
  Message apply(Message request) {
    keys = new TreeMap<>(history.getLast());
    changed = false;
    Message response =
        switch (request) {
          case RangeRequest range -> range(checked(range));
          case PutRequest put -> put(checked(put));
          case DeleteRangeRequest delete -> delete(delete);
          case TxnRequest txn -> txn(checked(txn)).setHeader(header()).build();
          case CompactionRequest compact -> compact(compact.getRevision());
          case LeaseGrantRequest grant -> grant(grant);
          case LeaseRevokeRequest revoke -> revoke(revoke.getID());
          case LeaseTimeToLiveRequest asked -> timeToLive(asked);
          case LeaseLeasesRequest _ -> leases();
          default -> throw new IllegalArgumentException("not modelled: " + request);
        };
    if (changed) {
      history.add(keys);
    }
    return response;
  }

  private static StatusRuntimeException error(Status status, String text) {
    return status.withDescription("etcdserver: " + text).asRuntimeException();
  }

  private ResponseHeader header() {
    return ResponseHeader.newBuilder().setRevision(revision() + (changed ? 1 : 0)).build();
  }

  static boolean covers(ByteString start, ByteString end, ByteString key) {
    if (end.isEmpty()) {
      return key.equals(start);
    }
    boolean open = end.equals(ByteString.copyFrom(new byte[1]));
    return BYTES.compare(key, start) >= 0 && (open || BYTES.compare(key, end) < 0);
  }

  private static List<KeyValue> within(
      Map<ByteString, KeyValue> state, ByteString start, ByteString end) {
    return state.values().stream().filter(each -> covers(start, end, each.getKey())).toList();
  }

  private RangeRequest checked(RangeRequest range) {
    if (range.getRevision() > revision()) {
      throw error(Status.OUT_OF_RANGE, "mvcc: required revision is a future revision");
    }
    if (range.getRevision() > 0 && range.getRevision() < compacted) {
      throw error(Status.OUT_OF_RANGE, "mvcc: required revision has been compacted");
    }
    return range;
  }

  private PutRequest checked(PutRequest put) {
    if ((put.getIgnoreValue() || put.getIgnoreLease()) && !keys.containsKey(put.getKey())) {
      throw error(Status.INVALID_ARGUMENT, "key not found");
    }
    if (put.getLease() != 0 && !leases.containsKey(put.getLease())) {
      throw error(Status.NOT_FOUND, "requested lease not found");
    }
    return put;
  }

  private TxnRequest checked(TxnRequest txn) {
    if (hasDuplicates(txn)) {
      throw error(Status.INVALID_ARGUMENT, "duplicate key given in txn request");
    }
    List<RequestOp> path = path(txn);
    path.stream().filter(RequestOp::hasRequestPut).forEach(op -> checked(op.getRequestPut()));
    path.stream().filter(RequestOp::hasRequestRange).forEach(op -> checked(op.getRequestRange()));
    return txn;
  }

  private List<RequestOp> path(TxnRequest txn) {
    return (holds(txn) ? txn.getSuccessList() : txn.getFailureList())
        .stream()
            .flatMap(op -> op.hasRequestTxn() ? path(op.getRequestTxn()).stream() : Stream.of(op))
            .toList();
  }

  /** Whether some choice of branches puts a key that another operation also writes. */
  static boolean hasDuplicates(TxnRequest txn) {
    return Stream.of(txn.getSuccessList(), txn.getFailureList()).anyMatch(EtcdModel::hasDuplicates);
  }

  private static boolean hasDuplicates(List<RequestOp> branch) {
    List<RequestOp> earlier = new ArrayList<>();
    for (RequestOp op : branch) {
      List<RequestOp> own = leaves(op).toList();
      if (hasDuplicatesInside(op)
          || own.stream().anyMatch(a -> earlier.stream().anyMatch(b -> hits(a, b) || hits(b, a)))) {
        return true;
      }
      earlier.addAll(own);
    }
    return false;
  }

  private static boolean hasDuplicatesInside(RequestOp op) {
    return op.hasRequestTxn() && hasDuplicates(op.getRequestTxn());
  }

  private static Stream<RequestOp> leaves(RequestOp op) {
    TxnRequest txn = op.getRequestTxn();
    return op.hasRequestTxn()
        ? Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
            .flatMap(EtcdModel::leaves)
        : Stream.of(op);
  }

  private static boolean hits(RequestOp put, RequestOp other) {
    ByteString key = put.getRequestPut().getKey();
    DeleteRangeRequest delete = other.getRequestDeleteRange();
    return put.hasRequestPut()
        && (other.getRequestPut().getKey().equals(key)
            || covers(delete.getKey(), delete.getRangeEnd(), key));
  }

  private RangeResponse range(RangeRequest range) {
    Map<ByteString, KeyValue> state =
        range.getRevision() > 0 ? history.get((int) range.getRevision() - 1) : keys;
    List<KeyValue> all = within(state, range.getKey(), range.getRangeEnd());
    RangeResponse.Builder response =
        RangeResponse.newBuilder().setHeader(header()).setCount(all.size());
    if (range.getCountOnly()) {
      return response.build();
    }
    List<KeyValue> found =
        all.stream().filter(each -> passes(range, each)).sorted(order(range)).toList();
    long limit = range.getLimit() > 0 ? range.getLimit() : found.size();
    found.stream()
        .limit(limit)
        .map(each -> range.getKeysOnly() ? each.toBuilder().clearValue().build() : each)
        .forEach(response::addKvs);
    return response.setMore(found.size() > limit).build();
  }

  private static boolean passes(RangeRequest range, KeyValue kv) {
    return kv.getModRevision() >= range.getMinModRevision()
        && kv.getCreateRevision() >= range.getMinCreateRevision()
        && (range.getMaxModRevision() == 0 || kv.getModRevision() <= range.getMaxModRevision())
        && (range.getMaxCreateRevision() == 0
            || kv.getCreateRevision() <= range.getMaxCreateRevision());
  }

  private static Comparator<KeyValue> order(RangeRequest range) {
    Comparator<KeyValue> ascending =
        switch (range.getSortTarget()) {
          case KEY, UNRECOGNIZED -> Comparator.comparing(KeyValue::getKey, BYTES);
          case VERSION -> Comparator.comparingLong(KeyValue::getVersion);
          case CREATE -> Comparator.comparingLong(KeyValue::getCreateRevision);
          case MOD -> Comparator.comparingLong(KeyValue::getModRevision);
          case VALUE -> Comparator.comparing(KeyValue::getValue, BYTES);
        };
    return range.getSortOrder() == RangeRequest.SortOrder.DESCEND
        ? ascending.reversed()
        : ascending;
  }

  private PutResponse put(PutRequest put) {
    KeyValue old = keys.getOrDefault(put.getKey(), KeyValue.getDefaultInstance());
    long now = revision() + 1;
    keys.put(
        put.getKey(),
        KeyValue.newBuilder()
            .setKey(put.getKey())
            .setValue(put.getIgnoreValue() ? old.getValue() : put.getValue())
            .setLease(put.getIgnoreLease() ? old.getLease() : put.getLease())
            .setCreateRevision(old.getVersion() == 0 ? now : old.getCreateRevision())
            .setModRevision(now)
            .setVersion(old.getVersion() + 1)
            .build());
    changed = true;
    PutResponse.Builder response = PutResponse.newBuilder().setHeader(header());
    return (put.getPrevKv() && old.getVersion() > 0 ? response.setPrevKv(old) : response).build();
  }

  private DeleteRangeResponse delete(DeleteRangeRequest delete) {
    List<KeyValue> gone = within(keys, delete.getKey(), delete.getRangeEnd());
    changed |= keys.values().removeAll(gone);
    return DeleteRangeResponse.newBuilder()
        .setHeader(header())
        .setDeleted(gone.size())
        .addAllPrevKvs(delete.getPrevKv() ? gone : List.of())
        .build();
  }

  private TxnResponse.Builder txn(TxnRequest txn) {
    TxnResponse.Builder response =
        TxnResponse.newBuilder()
            .setHeader(ResponseHeader.getDefaultInstance())
            .setSucceeded(holds(txn));
    for (RequestOp op : holds(txn) ? txn.getSuccessList() : txn.getFailureList()) {
      ResponseOp.Builder result = response.addResponsesBuilder();
      switch (op.getRequestCase()) {
        case REQUEST_RANGE -> result.setResponseRange(range(op.getRequestRange()));
        case REQUEST_PUT -> result.setResponsePut(put(op.getRequestPut()));
        case REQUEST_DELETE_RANGE ->
            result.setResponseDeleteRange(delete(op.getRequestDeleteRange()));
        case REQUEST_TXN -> result.setResponseTxn(txn(op.getRequestTxn()));
        case REQUEST_NOT_SET -> throw new IllegalArgumentException("an empty operation");
      }
    }
    return response;
  }

  private boolean holds(TxnRequest txn) {
    return txn.getCompareList().stream().allMatch(this::holds);
  }

  private boolean holds(Compare compare) {
    List<KeyValue> found = within(history.getLast(), compare.getKey(), compare.getRangeEnd());
    if (found.isEmpty()) {
      return compare.getTarget() != Compare.CompareTarget.VALUE
          && holds(compare, KeyValue.getDefaultInstance());
    }
    return found.stream().allMatch(each -> holds(compare, each));
  }

  private static boolean holds(Compare compare, KeyValue kv) {
    int sign =
        switch (compare.getTarget()) {
          case VERSION -> Long.compare(kv.getVersion(), compare.getVersion());
          case CREATE -> Long.compare(kv.getCreateRevision(), compare.getCreateRevision());
          case MOD -> Long.compare(kv.getModRevision(), compare.getModRevision());
          case LEASE -> Long.compare(kv.getLease(), compare.getLease());
          case VALUE, UNRECOGNIZED -> BYTES.compare(kv.getValue(), compare.getValue());
        };
    return switch (compare.getResult()) {
      case EQUAL, UNRECOGNIZED -> sign == 0;
      case NOT_EQUAL -> sign != 0;
      case LESS -> sign < 0;
      case GREATER -> sign > 0;
    };
  }

  private CompactionResponse compact(long through) {
    if (through <= compacted) {
      throw error(Status.OUT_OF_RANGE, "mvcc: required revision has been compacted");
    }
    compacted = checked(RangeRequest.newBuilder().setRevision(through).build()).getRevision();
    return CompactionResponse.newBuilder().setHeader(header()).build();
  }

  private LeaseGrantResponse grant(LeaseGrantRequest grant) {
    if (leases.putIfAbsent(grant.getID(), grant.getTTL()) != null) {
      throw error(Status.FAILED_PRECONDITION, "lease already exists");
    }
    return LeaseGrantResponse.newBuilder()
        .setHeader(header())
        .setID(grant.getID())
        .setTTL(grant.getTTL())
        .build();
  }

  private LeaseRevokeResponse revoke(long id) {
    if (leases.remove(id) == null) {
      throw error(Status.NOT_FOUND, "requested lease not found");
    }
    changed = keys.values().removeIf(each -> each.getLease() == id);
    return LeaseRevokeResponse.newBuilder().setHeader(header()).build();
  }

  /** The remaining time of a live lease is given as 1. */
  private LeaseTimeToLiveResponse timeToLive(LeaseTimeToLiveRequest asked) {
    long id = asked.getID();
    return LeaseTimeToLiveResponse.newBuilder()
        .setHeader(header())
        .setID(id)
        .setTTL(leases.containsKey(id) ? 1 : -1)
        .setGrantedTTL(leases.getOrDefault(id, 0L))
        .addAllKeys(
            keys.values().stream()
                .filter(each -> asked.getKeys() && each.getLease() == id)
                .map(KeyValue::getKey)
                .toList())
        .build();
  }

  private LeaseLeasesResponse leases() {
    LeaseLeasesResponse.Builder response = LeaseLeasesResponse.newBuilder().setHeader(header());
    leases.keySet().forEach(id -> response.addLeasesBuilder().setID(id));
    return response.build();
  }
}
