package dev.ordinal.client.internal.placer;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Affinity;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.loop.ClientLoop;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements {@link Placer}: checks and counts calls, and hands them on. */
public final class RemotePlacer implements Placer {
  private static final int PREFIXES_MAX = 16;

  private final ClientLoop loop;
  private final CallSender sender;
  private final FunctionLayer functions;
  private final AtomicInteger pending = new AtomicInteger();
  private volatile boolean isClosed;

  /**
   * @param onEnd is told when nothing is left of it
   */
  public RemotePlacer(
      OrdinalClient client,
      ClientLoop loop,
      Replicas replicas,
      List<Key> prefixes,
      Consumer<RemotePlacer> onEnd) {
    if (prefixes.size() > PREFIXES_MAX) {
      throw new IllegalArgumentException(
          "a placer has at most %d prefixes, this one %d; use a common prefix and a selector"
              .formatted(PREFIXES_MAX, prefixes.size()));
    }
    List<ByteString> encoded = prefixes.stream().map(Internals::bytes).toList();
    this.loop = loop;
    this.sender =
        new CallSender(loop, replicas, encoded.isEmpty() ? List.of(ByteString.EMPTY) : encoded);
    this.functions = new FunctionLayer(client, loop, List.copyOf(prefixes), sender);
    var _ = sender.ended().thenRun(() -> onEnd.accept(this));
  }

  @Override
  public CompletableFuture<PlacementResult> placeGang(
      List<PlacementRequest> tasks, PlacementWait wait) {
    return submit(tasks, null, wait);
  }

  @Override
  public CompletableFuture<PlacementResult> placeGang(
      List<PlacementRequest> tasks, Affinity affinity, PlacementWait wait) {
    return submit(tasks, Objects.requireNonNull(affinity), wait);
  }

  private CompletableFuture<PlacementResult> submit(
      List<PlacementRequest> tasks, @Nullable Affinity affinity, PlacementWait wait) {
    var request = new PlacementCall.Request(checked(tasks), affinity, Objects.requireNonNull(wait));
    CompletableFuture<PlacementResult> future = loop.promise();
    PlacementCall call = new PlacementCall(request, loop.nanoTime(), future, pending);
    if (pending.incrementAndGet() > PENDING_MAX) {
      call.fail(
          new OrdinalException(
              OrdinalException.Kind.OVERLOADED,
              "%d placements are pending; wait for some, or cancel them".formatted(PENDING_MAX)));
    } else if (isClosed) {
      call.fail(Answers.closed());
    } else {
      var _ = future.handle((_, _) -> withdrawIfAbandoned(call));
      if (!functions.take(call)) {
        sender.submit(call);
      }
    }
    return future;
  }

  private boolean withdrawIfAbandoned(PlacementCall call) {
    boolean isAbandoned = call.uncount();
    if (isAbandoned) {
      sender.changed(call);
    }
    return isAbandoned;
  }

  private static List<Task> checked(List<PlacementRequest> requests) {
    if (requests.size() == 1) {
      return List.of(Internals.task(requests.getFirst()));
    }
    if (requests.isEmpty() || requests.size() > GANG_MAX) {
      throw new IllegalArgumentException(
          "a gang has 1 to %d tasks, this one %d".formatted(GANG_MAX, requests.size()));
    }
    Set<Key> keys = new HashSet<>();
    for (PlacementRequest request : requests) {
      if (!keys.add(request.key())) {
        throw new IllegalArgumentException(
            "two tasks of the gang have the key %s; give each its own".formatted(request.key()));
      }
    }
    return requests.stream().map(Internals::task).toList();
  }

  @Override
  public int pending() {
    return Math.min(pending.get(), PENDING_MAX);
  }

  @Override
  public void close() {
    loop.linger(shutDown());
  }

  /** Begins to close it. The future completes when it has ended. */
  public CompletableFuture<Void> shutDown() {
    isClosed = true;
    functions.close();
    sender.close();
    return sender.ended();
  }

  /** Ends it without waiting for the store. */
  public void end() {
    isClosed = true;
    functions.close();
    loop.run(sender::end);
  }
}
