package dev.ordinal.bench.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.proto.etcd.CompactionRequest;
import dev.ordinal.proto.etcd.CompactionResponse;
import dev.ordinal.proto.etcd.Compare;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.PutRequest;
import dev.ordinal.proto.etcd.PutResponse;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RangeResponse;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.TxnResponse;
import io.grpc.ManagedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Bindings in etcd. A decision is one transaction, with a nested one for each node. That writes an
 * empty row of the node, unless the row is newer than the cache. So nodes are refused alone, and an
 * end causes no conflict. A comparison of the node's range would need no such row, but would pass
 * all deleted keys until a compaction.
 */
final class EtcdPlacements implements PlacementStore {
  private static final String PREFIX = "task/";
  private static final ByteString PREFIX_BYTES = ByteString.copyFromUtf8(PREFIX);

  private final ManagedChannel channel;
  private final KVGrpc.KVStub store;

  /** This closes {@code channel}. */
  EtcdPlacements(ManagedChannel channel) {
    this.channel = channel;
    this.store = KVGrpc.newStub(channel);
  }

  @Override
  public void createNodes() {
    // The first placement on a node creates its row.
  }

  /** The put makes a revision that is not compacted yet. */
  @Override
  public void compact() {
    EtcdAnswer<PutResponse> put = new EtcdAnswer<>();
    store.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("compacted")).build(), put);
    long revision = put.orTimeout(2, TimeUnit.MINUTES).join().getHeader().getRevision();
    EtcdAnswer<CompactionResponse> done = new EtcdAnswer<>();
    store.compact(
        CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build(), done);
    done.orTimeout(10, TimeUnit.MINUTES).join();
  }

  @Override
  public List<Binding> list() {
    EtcdAnswer<RangeResponse> answer = new EtcdAnswer<>();
    store.range(
        RangeRequest.newBuilder()
            .setKey(PREFIX_BYTES)
            .setRangeEnd(EtcdWatch.end(PREFIX_BYTES))
            .setKeysOnly(true)
            .build(),
        answer);
    return answer.orTimeout(2, TimeUnit.MINUTES).join().getKvsList().stream()
        .map(row -> binding(row.getKey()))
        .toList();
  }

  @Override
  public void follow(Listener listener) {
    long revision =
        EtcdWatch.start(
            channel, PREFIX_BYTES, events -> deliver(events, listener), listener::failed);
    listener.committed(revision, List.of(), List.of());
  }

  /** A message holds whole revisions. */
  private static void deliver(List<Event> events, Listener listener) {
    int next = 0;
    while (next < events.size()) {
      long revision = events.get(next).getKv().getModRevision();
      List<Binding> ended = new ArrayList<>();
      List<Binding> placed = new ArrayList<>();
      while (next < events.size() && events.get(next).getKv().getModRevision() == revision) {
        Event event = events.get(next++);
        (event.getType() == Event.EventType.DELETE ? ended : placed)
            .add(binding(event.getKv().getKey()));
      }
      listener.committed(revision, ended, placed);
    }
    listener.delivered();
  }

  @Override
  public CompletableFuture<Answer> commit(Decision decision) {
    TxnRequest.Builder request = TxnRequest.newBuilder();
    for (Binding end : decision.ends()) {
      request.addSuccess(
          RequestOp.newBuilder()
              .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key(end))));
    }
    List<List<Decision.Choice>> nodes = decision.byNode();
    nodes.forEach(choices ->
        request.addSuccess(
            RequestOp.newBuilder().setRequestTxn(place(choices, decision.position()))));
    EtcdAnswer<TxnResponse> answer = new EtcdAnswer<>();
    store.txn(request.build(), answer);
    return answer.thenApply(response -> {
      List<Binding> placed = new ArrayList<>();
      for (int i = 0; i < nodes.size(); i++) {
        if (response.getResponses(decision.ends().size() + i).getResponseTxn().getSucceeded()) {
          nodes.get(i).forEach(choice -> placed.add(choice.binding(0)));
        }
      }
      return new Answer(placed, response.getHeader().getRevision());
    });
  }

  private static TxnRequest place(List<Decision.Choice> choices, long revision) {
    ByteString node = ByteString.copyFromUtf8("node/" + choices.getFirst().nodes().getFirst());
    TxnRequest.Builder request =
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(node)
                    .setTarget(Compare.CompareTarget.MOD)
                    .setResult(Compare.CompareResult.LESS)
                    .setModRevision(revision + 1))
            .addSuccess(RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(node)));
    for (Decision.Choice choice : choices) {
      request.addSuccess(
          RequestOp.newBuilder()
              .setRequestPut(
                  PutRequest.newBuilder()
                      .setKey(key(choice.binding(0)))
                      .setValue(UnsafeByteOperations.unsafeWrap(choice.row().toBytes()))));
    }
    return request.build();
  }

  private static ByteString key(Binding binding) {
    return ByteString.copyFromUtf8(binding.key(PREFIX));
  }

  private static Binding binding(ByteString key) {
    return Binding.parse(PREFIX, key.toStringUtf8());
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
