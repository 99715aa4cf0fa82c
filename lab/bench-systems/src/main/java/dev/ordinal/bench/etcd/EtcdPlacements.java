package dev.ordinal.bench.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.proto.etcd.Compare;
import dev.ordinal.proto.etcd.DeleteRangeRequest;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.PutRequest;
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
 *
 * <p>With several candidates, the failure branch of a nested transaction tries the next node.
 */
final class EtcdPlacements implements PlacementStore {
  private static final String PREFIX = "task/";
  private static final String ROWS = "row/";
  private static final ByteString PREFIX_BYTES = ByteString.copyFromUtf8(PREFIX);

  private final ManagedChannel channel;
  private final KVGrpc.KVStub store;
  private final EtcdVariant variant;

  /** This closes {@code channel}. */
  EtcdPlacements(ManagedChannel channel, EtcdVariant variant) {
    this.variant = variant;
    this.channel = channel;
    this.store = KVGrpc.newStub(channel);
  }

  @Override
  public void createNodes() {
    // The first placement on a node creates its row.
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
      request.addSuccess(delete(key(end)));
      if (variant.hasSmallKeys()) {
        request.addSuccess(delete(rowKey(end.task())));
      }
    }
    int first = request.getSuccessCount();
    List<NodeChain> chains = NodeChain.of(decision, variant.candidates());
    chains.forEach(chain -> request.addSuccess(place(chain, 0, decision.position())));
    EtcdAnswer<TxnResponse> answer = new EtcdAnswer<>();
    store.txn(request.build(), answer);
    return answer.thenApply(response -> {
      List<Binding> placed = new ArrayList<>();
      for (int i = 0; i < chains.size(); i++) {
        placed.addAll(placed(chains.get(i), response.getResponses(first + i).getResponseTxn()));
      }
      return new Answer(placed, response.getHeader().getRevision());
    });
  }

  /** Tries the nodes of {@code chain} from the index {@code from} on. */
  private RequestOp place(NodeChain chain, int from, long revision) {
    int node = chain.nodes().get(from);
    ByteString guard = ByteString.copyFromUtf8("node/" + node);
    TxnRequest.Builder request =
        TxnRequest.newBuilder()
            .addCompare(
                Compare.newBuilder()
                    .setKey(guard)
                    .setTarget(Compare.CompareTarget.MOD)
                    .setResult(Compare.CompareResult.LESS)
                    .setModRevision(revision + 1))
            .addSuccess(put(guard, ByteString.EMPTY));
    for (Decision.Choice choice : chain.choices()) {
      ByteString watched = key(new Binding(node, choice.task()));
      ByteString row = UnsafeByteOperations.unsafeWrap(choice.row().toBytes());
      if (variant.hasSmallKeys()) {
        request
            .addSuccess(put(watched, ByteString.EMPTY))
            .addSuccess(put(rowKey(choice.task()), row));
      } else {
        request.addSuccess(put(watched, row));
      }
    }
    if (from + 1 < chain.nodes().size()) {
      request.addFailure(place(chain, from + 1, revision));
    }
    return RequestOp.newBuilder().setRequestTxn(request).build();
  }

  private static List<Binding> placed(NodeChain chain, TxnResponse outermost) {
    TxnResponse response = outermost;
    for (int node : chain.nodes()) {
      if (response.getSucceeded()) {
        return chain.bindings(node);
      }
      if (response.getResponsesCount() > 0) {
        response = response.getResponses(0).getResponseTxn();
      }
    }
    return List.of();
  }

  private static RequestOp put(ByteString key, ByteString value) {
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value))
        .build();
  }

  private static RequestOp delete(ByteString key) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
        .build();
  }

  private static ByteString rowKey(long task) {
    return ByteString.copyFromUtf8(ROWS + task);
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
