package dev.ordinal.server.etcd.service;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.proto.etcd.CompactionRequest;
import dev.ordinal.proto.etcd.CompactionResponse;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.DeleteRangeResponse;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.PutResponse;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.TxnResponse;
import dev.ordinal.server.access.Right;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.etcd.call.EtcdCall;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.server.etcd.kv.EtcdKeys;
import io.grpc.ServerMethodDefinition;
import java.util.List;

/** The service {@code etcdserverpb.KV}. */
public final class EtcdKv {
  private final EtcdBackend backend;
  private final KvEngine engine;

  public EtcdKv(EtcdBackend backend, KvEngine engine) {
    this.backend = backend;
    this.engine = engine;
  }

  public List<ServerMethodDefinition<?, ?>> methods() {
    return List.of(
        EtcdCall.method(backend, KVGrpc.getRangeMethod(), this::range),
        EtcdCall.method(backend, KVGrpc.getPutMethod(), this::put),
        EtcdCall.method(backend, KVGrpc.getDeleteRangeMethod(), this::delete),
        EtcdCall.method(backend, KVGrpc.getTxnMethod(), this::txn),
        EtcdCall.method(backend, KVGrpc.getCompactMethod(), this::compact));
  }

  private void range(RangeRequest request, EtcdCall<RangeResponse> call) {
    engine.answer(call, KvRequests.range(request), RangeResponse.class);
  }

  private void put(PutRequest request, EtcdCall<PutResponse> call) {
    engine.answer(call, KvRequests.put(request), PutResponse.class);
  }

  private void delete(DeleteRangeRequest request, EtcdCall<DeleteRangeResponse> call) {
    engine.answer(call, KvRequests.delete(request), DeleteRangeResponse.class);
  }

  private void txn(TxnRequest request, EtcdCall<TxnResponse> call) {
    engine.answer(call, KvRequests.txn(request, backend.settings().txnOpsMax()), TxnResponse.class);
  }

  /** Raises a mark that only this API obeys. The store's retention frees the disk. */
  private void compact(CompactionRequest request, EtcdCall<CompactionResponse> call) {
    call.readLinearizably(latest -> {
      // After the read, so that a lagging replica has the present rules.
      if (call.authorize(Right.WRITE, () -> List.of(EtcdKeys.ALL))) {
        compact(request.getRevision(), latest, call);
      }
    });
  }

  /** A revision that retention has passed is accepted, since no client has compacted it. */
  private void compact(long revision, long latest, EtcdCall<CompactionResponse> call) {
    long mark = backend.store().head().settings().compactionMark();
    if (revision < 0 || (mark > 0 && revision <= mark)) {
      throw EtcdError.COMPACTED.failure();
    }
    if (revision > latest) {
      throw EtcdError.FUTURE_REVISION.failure();
    }
    call.write(
        new Command.Configure(new SettingsChange.MarkCompacted(revision)),
        outcome -> {
          if (!(outcome instanceof Outcome.Retains)) {
            throw call.unexpected(outcome);
          }
          call.answer(CompactionResponse.newBuilder().setHeader(backend.header()).build());
        });
  }
}
