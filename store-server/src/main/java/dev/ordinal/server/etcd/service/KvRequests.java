package dev.ordinal.server.etcd.service;

import com.google.protobuf.ByteString;
import com.google.rpc.Code;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.etcd.Compare;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.server.etcd.call.EtcdMessages;
import dev.ordinal.server.etcd.kv.DuplicateKeys;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import dev.ordinal.server.etcd.kv.KvOp;
import dev.ordinal.server.etcd.kv.RangeOptions;
import dev.ordinal.server.wire.OwnedBytes;
import java.util.ArrayList;
import java.util.List;

/** Checks the requests of the KV service as etcd does. All methods throw {@link EtcdFailure}. */
final class KvRequests {
  private KvRequests() {}

  static KvOp.Range range(RangeRequest request) {
    requireKey(request.getKey());
    RangeOptions.Detail rows =
        request.getKeysOnly() ? RangeOptions.Detail.KEYS : RangeOptions.Detail.VALUES;
    RangeOptions options =
        new RangeOptions(
            request.getLimit(),
            request.getCountOnly() ? RangeOptions.Detail.COUNT : rows,
            sortBy(request.getSortTarget()),
            isDescending(request.getSortOrder()),
            new RangeOptions.Span(request.getMinModRevision(), request.getMaxModRevision()),
            new RangeOptions.Span(request.getMinCreateRevision(), request.getMaxCreateRevision()));
    return new KvOp.Range(
        EtcdMessages.range(request.getKey(), request.getRangeEnd()),
        request.getRevision(),
        request.getSerializable(),
        options);
  }

  private static RangeOptions.SortBy sortBy(RangeRequest.SortTarget target) {
    return switch (target) {
      case KEY -> RangeOptions.SortBy.KEY;
      case VERSION -> RangeOptions.SortBy.VERSION;
      case CREATE -> RangeOptions.SortBy.CREATE_REVISION;
      case MOD -> RangeOptions.SortBy.MOD_REVISION;
      case VALUE -> RangeOptions.SortBy.VALUE;
      case UNRECOGNIZED -> throw EtcdError.INVALID_SORT.failure();
    };
  }

  private static boolean isDescending(RangeRequest.SortOrder order) {
    return switch (order) {
      case NONE, ASCEND -> false;
      case DESCEND -> true;
      case UNRECOGNIZED -> throw EtcdError.INVALID_SORT.failure();
    };
  }

  static KvOp.Put put(PutRequest request) {
    requireKey(request.getKey());
    if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
      throw EtcdError.VALUE_PROVIDED.failure();
    }
    if (request.getIgnoreLease() && request.getLease() != 0) {
      throw EtcdError.LEASE_PROVIDED.failure();
    }
    return new KvOp.Put(
        EtcdMessages.key(request.getKey()),
        request.getIgnoreValue() ? null : value(request.getValue()),
        request.getIgnoreLease() ? null : Long.valueOf(request.getLease()),
        request.getPrevKv());
  }

  static KvOp.Delete delete(DeleteRangeRequest request) {
    requireKey(request.getKey());
    return new KvOp.Delete(
        EtcdMessages.range(request.getKey(), request.getRangeEnd()), request.getPrevKv());
  }

  /** Nested transactions share {@code operationsMax} with their parents. */
  static KvOp.Txn txn(TxnRequest request, int operationsMax) {
    KvOp.Txn txn = nested(request, operationsMax);
    DuplicateKeys.refuse(txn);
    return txn;
  }

  private static KvOp.Txn nested(TxnRequest request, int operationsMax) {
    int operations =
        Math.max(
            request.getCompareCount(),
            Math.max(request.getSuccessCount(), request.getFailureCount()));
    if (operations > operationsMax) {
      throw EtcdError.TOO_MANY_OPERATIONS.failure();
    }
    List<Condition> conditions = new ArrayList<>(request.getCompareCount());
    request.getCompareList().forEach(each -> conditions.add(condition(each)));
    return new KvOp.Txn(
        conditions,
        operations(request.getSuccessList(), operationsMax - operations),
        operations(request.getFailureList(), operationsMax - operations));
  }

  private static List<KvOp> operations(List<RequestOp> requests, int nestedMax) {
    List<KvOp> operations = new ArrayList<>(requests.size());
    for (RequestOp each : requests) {
      operations.add(
          switch (each.getRequestCase()) {
            case REQUEST_RANGE -> range(each.getRequestRange());
            case REQUEST_PUT -> put(each.getRequestPut());
            case REQUEST_DELETE_RANGE -> delete(each.getRequestDeleteRange());
            case REQUEST_TXN -> nested(each.getRequestTxn(), nestedMax);
            case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.failure();
          });
    }
    return operations;
  }

  private static Condition condition(Compare compare) {
    requireKey(compare.getKey());
    Condition.Scope scope =
        compare.getRangeEnd().isEmpty()
            ? new Condition.OneKey(EtcdMessages.key(compare.getKey()))
            : new Condition.EveryKey(EtcdMessages.range(compare.getKey(), compare.getRangeEnd()));
    Condition.Comparison comparison =
        switch (compare.getResult()) {
          case EQUAL -> Condition.Comparison.EQUAL;
          case NOT_EQUAL -> Condition.Comparison.NOT_EQUAL;
          case LESS -> Condition.Comparison.LESS;
          case GREATER -> Condition.Comparison.GREATER;
          case UNRECOGNIZED -> throw unknown("result", compare.getResultValue());
        };
    Condition.Operand operand =
        switch (compare.getTarget()) {
          case VERSION -> new Condition.Writes(compare.getVersion());
          case CREATE -> new Condition.CreatedAt(compare.getCreateRevision());
          case MOD -> new Condition.ModifiedAt(compare.getModRevision());
          case LEASE -> new Condition.LeaseId(compare.getLease());
          case VALUE -> new Condition.Content(value(compare.getValue()));
          case UNRECOGNIZED -> throw unknown("target", compare.getTargetValue());
        };
    return new Condition(scope, comparison, operand);
  }

  private static EtcdFailure unknown(String field, int number) {
    return EtcdFailure.own(
        Code.INVALID_ARGUMENT, "a compare has the unknown %s %d".formatted(field, number));
  }

  static Value value(ByteString bytes) {
    return Value.wrap(OwnedBytes.of(bytes));
  }

  static void requireKey(ByteString key) {
    if (key.isEmpty()) {
      throw EtcdError.EMPTY_KEY.failure();
    }
  }
}
