package dev.ordinal.client.internal.read;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.wire.RowCodec;
import dev.ordinal.proto.store.v1.Bounded;
import dev.ordinal.proto.store.v1.Latest;
import dev.ordinal.proto.store.v1.Linearizable;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.Turn;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A snapshot that reads from the store, page by page. The first reply fixes the order ID. */
public final class StoreSnapshot implements Snapshot, ViewReads.Source {
  /** Read only for the order ID in the reply. The store allows that to anybody with a right. */
  private static final Key PROBE = Key.of(new byte[1]);

  private final Calls calls;
  private final Consistency consistency;
  private final Calls.Route route;

  private final Turns turns;

  /** Batches a small first read with those of other snapshots; null: no batching. */
  private final @Nullable SharedReads shared;

  /** Keys whose rows are already known; empty where a key does not exist. */
  private final Map<Key, Optional<Row>> known;

  private final AtomicReference<@Nullable CompletableFuture<Pin>> pin = new AtomicReference<>();
  private final ViewReads reads = new ViewReads();

  /**
   * @param route which replica to ask first; every replica can answer
   */
  public StoreSnapshot(Calls calls, Consistency consistency, Calls.Route route) {
    this(calls, consistency, route, keys -> null, null);
  }

  private StoreSnapshot(
      Calls calls,
      Consistency consistency,
      Calls.Route route,
      Turns turns,
      @Nullable SharedReads shared) {
    this.calls = calls;
    this.consistency = consistency;
    this.route = route;
    this.turns = turns;
    this.shared = shared;
    this.known = Map.of();
  }

  /** A snapshot at the order ID of {@code reply}, which has the rows of {@code keys}. */
  public StoreSnapshot(Calls calls, ReadReply reply, Collection<Key> keys) {
    this(calls, Pin.of(reply));
    keys.forEach(key -> known.put(key, Optional.empty()));
    reply.getRowsList().stream()
        .map(RowCodec::row)
        .forEach(row -> known.put(row.key(), Optional.of(row)));
  }

  private StoreSnapshot(Calls calls, Pin at) {
    this.calls = calls;
    this.consistency = Consistency.at(at.order());
    this.route = Calls.Route.LEADER;
    this.turns = any -> null;
    this.shared = null;
    this.known = new HashMap<>();
    this.pin.set(CompletableFuture.completedFuture(at));
  }

  /** A snapshot at the history and order ID of {@code view}. */
  public static StoreSnapshot asOf(Calls calls, ReadView view) {
    return new StoreSnapshot(calls, new Pin(view.history(), view.order()));
  }

  /** A snapshot for a read-modify-write transaction. It requests turns for hot keys. */
  public static StoreSnapshot toChange(Calls calls, ContendedKeys contended) {
    return new StoreSnapshot(
        calls, Consistency.linearizable(), Calls.Route.LEADER, contended::turn, null);
  }

  /** A linearizable snapshot whose first read may be batched with others, or queue for a turn. */
  public static StoreSnapshot sharing(Calls calls, SharedReads shared, RetryLoops loops) {
    return new StoreSnapshot(
        calls, Consistency.linearizable(), Calls.Route.ANY, loops::takeTurn, shared);
  }

  /** Prefetches {@code keys} in the first read, and returns a snapshot that knows their rows. */
  public StoreSnapshot having(Collection<Key> keys) {
    ReadReply reply = calls.await(() -> read(request(keys)));
    return reply.getContinuation().isEmpty() ? new StoreSnapshot(calls, reply, keys) : this;
  }

  /** Decides whether the first read queues for a hot key. */
  private interface Turns {
    @Nullable Turn requestedWith(List<ByteString> keys);
  }

  /** The snapshot's history and order ID, once the first read has fixed them. */
  public record Pin(HistoryId history, OrderId order) {
    static Pin of(ReadReply reply) {
      return new Pin(new HistoryId(reply.getHistory()), OrderId.of(reply.getOrder()));
    }
  }

  @Override
  public ViewReads reads() {
    return reads;
  }

  @Override
  public HistoryId history() {
    return pinned().history();
  }

  @Override
  public OrderId order() {
    return pinned().order();
  }

  /** Does not block once the pin is known, so it is then safe on the event loop. */
  private Pin pinned() {
    CompletableFuture<Pin> present = pin.get();
    if (present != null && present.isDone() && !present.isCompletedExceptionally()) {
      return present.join();
    }
    return calls.await(this::pinAsync);
  }

  public CompletableFuture<Pin> pinAsync() {
    CompletableFuture<Pin> present = pin.get();
    return present == null
        ? read(request(List.of(PROBE))).thenCompose(rows -> pinAsync())
        : present;
  }

  @Override
  public Optional<Row> get(Key key) {
    return Optional.ofNullable(getAll(List.of(key)).get(key));
  }

  @Override
  public Map<Key, Row> getAll(Collection<Key> keys) {
    return known.keySet().containsAll(keys)
        ? getAllAsync(keys).join()
        : calls.await(() -> getAllAsync(keys));
  }

  @Override
  public CompletableFuture<Map<Key, Row>> getAllAsync(Collection<Key> wanted) {
    List<Key> keys = List.copyOf(wanted); // The caller may reuse its collection.
    reads.addAll(keys);
    Map<Key, Row> found = knownRows(keys);
    List<Key> unknown = keys.stream().filter(key -> !known.containsKey(key)).toList();
    return unknown.isEmpty()
        ? CompletableFuture.completedFuture(inOrder(keys, found))
        : readAll(request(unknown), found).thenApply(all -> inOrder(keys, all));
  }

  private Map<Key, Row> knownRows(Collection<Key> keys) {
    Map<Key, Row> rows = new HashMap<>();
    for (Key key : known.isEmpty() ? List.<Key>of() : keys) {
      known.getOrDefault(key, Optional.empty()).ifPresent(row -> rows.put(key, row));
    }
    return rows;
  }

  private static ReadRequest request(Collection<Key> keys) {
    return ReadRequest.newBuilder()
        .addAllKeys(keys.stream().map(Internals::bytes).toList())
        .build();
  }

  /** All pages of one request. */
  private CompletableFuture<Map<Key, Row>> readAll(ReadRequest request, Map<Key, Row> found) {
    return read(request)
        .thenCompose(reply -> {
          for (var message : reply.getRowsList()) {
            Row row = RowCodec.row(message);
            found.put(row.key(), row);
          }
          return reply.getContinuation().isEmpty()
              ? CompletableFuture.completedFuture(found)
              : readAll(after(request, reply.getContinuation()), found);
        });
  }

  private static ReadRequest after(ReadRequest request, ByteString continuation) {
    return request.toBuilder().setContinuation(continuation).build();
  }

  private static Map<Key, Row> inOrder(Collection<Key> keys, Map<Key, Row> found) {
    Map<Key, Row> rows = new LinkedHashMap<>();
    for (Key key : keys) {
      Row row = found.get(key);
      if (row != null) {
        rows.put(key, row);
      }
    }
    return rows;
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    reads.add(range);
    return scan(ReadRequest.newBuilder().setRange(RowCodec.range(range)).build(), RowCodec::row);
  }

  @Override
  public Stream<Row> scan(KeyRange range, int pageRows) {
    if (pageRows < 1) {
      throw new IllegalArgumentException("pageRows must be at least 1, was " + pageRows);
    }
    reads.add(range);
    return scan(
        ReadRequest.newBuilder().setRange(RowCodec.range(range)).setLimit(pageRows).build(),
        RowCodec::row);
  }

  @Override
  public long count(KeyRange range) {
    reads.add(range);
    ReadRequest keys =
        ReadRequest.newBuilder().setRange(RowCodec.range(range)).setKeysOnly(true).build();
    return scan(keys, Function.identity()).count();
  }

  private <R> Stream<R> scan(
      ReadRequest request, Function<dev.ordinal.proto.store.v1.Row, R> decoder) {
    return RowPages.stream(
            from -> calls.await(() -> read(from.isEmpty() ? request : after(request, from))))
        .map(decoder);
  }

  /** Reads one page. The first read uses the consistency level, all later ones its order ID. */
  private CompletableFuture<ReadReply> read(ReadRequest request) {
    CompletableFuture<Pin> present = pin.get();
    if (present == null) {
      ReadRequest first = asAsked(request);
      CompletableFuture<Pin> mine = calls.promise();
      present = pin.compareAndExchange(null, mine);
      if (present == null) {
        return send(first, mine);
      }
    }
    return present.thenCompose(at -> send(at(request, at)));
  }

  /** Sends the first read, which fixes the order ID. If it fails, the next read does. */
  private CompletableFuture<ReadReply> send(ReadRequest first, CompletableFuture<Pin> mine) {
    boolean few = first.getKeysCount() > 0 && first.getKeysCount() <= SharedReads.KEYS_MAX;
    return (shared != null && few && !first.hasTurn()
            ? shared.read(first.getKeysList())
            : send(first))
        .thenApply(reply -> {
          mine.complete(Pin.of(reply));
          return reply;
        })
        .whenComplete((reply, failure) -> {
          if (failure != null) {
            pin.set(null);
            mine.completeExceptionally(failure);
          }
        });
  }

  private static ReadRequest at(ReadRequest request, Pin pin) {
    return request.toBuilder().setAt(pin.order().value()).setHistory(pin.history().value()).build();
  }

  private ReadRequest asAsked(ReadRequest request) {
    ReadRequest.Builder asked = request.toBuilder();
    switch (consistency) {
      case Consistency.At(OrderId order) -> asked.setAt(order.value());
      case Consistency.Linearizable() -> {
        asked.setLinearizable(Linearizable.getDefaultInstance());
        Turn turn = turns.requestedWith(request.getKeysList());
        if (turn != null) {
          asked.setTurn(turn);
        }
      }
      case Consistency.Bounded(Duration age, long missing) ->
          asked.setBounded(
              Bounded.newBuilder().setAgeMillisMax(age.toMillis()).setMissingMax(missing));
      case Consistency.Latest() -> asked.setLatest(Latest.getDefaultInstance());
    }
    return asked.build();
  }

  private CompletableFuture<ReadReply> send(ReadRequest request) {
    // All contenders must queue at one replica.
    return calls.call(
        StoreGrpc.getReadMethod(), request, request.hasTurn() ? Calls.Route.LEADER : route);
  }
}
