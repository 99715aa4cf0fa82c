package dev.ordinal.client.internal.read;

import com.google.protobuf.ByteString;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.loop.Errors;
import dev.ordinal.proto.store.v1.Linearizable;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.Row;
import dev.ordinal.proto.store.v1.StoreGrpc;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * Batches small linearizable reads, because an RPC costs much more than an extra key. A read is
 * sent at once while few calls are in flight; otherwise it joins the next batch. Except for {@link
 * #read}, it is confined to the event loop.
 */
public final class SharedReads {
  /** With fewer calls in flight, reads are not delayed. */
  private static final int CALLS_MAX = 4;

  /** The limit for one call. Larger reads are not batched. */
  static final int KEYS_MAX = 128;

  /** The longest batching delay, however slow the calls in flight are. */
  private static final Duration WAIT_MAX = Duration.ofMillis(5);

  private final Calls calls;
  private final ClientLoop loop;
  private final Queue<Waiting> waiting = new ArrayDeque<>();
  private int inFlight;

  /** Reduced while large values cause truncated replies. */
  private int keysMax = KEYS_MAX;

  private boolean sending;
  private boolean timing;

  private record Waiting(List<ByteString> keys, CompletableFuture<ReadReply> reply) {}

  public SharedReads(Calls calls, ClientLoop loop) {
    this.calls = calls;
    this.loop = loop;
  }

  /** Starts a linearizable read of {@code keys}. May be called on any thread. */
  CompletableFuture<ReadReply> read(List<ByteString> keys) {
    Waiting read = new Waiting(keys, calls.promiseUntilClosed());
    loop.run(() -> add(read));
    return read.reply();
  }

  private void add(Waiting read) {
    waiting.add(read);
    sendInTime();
  }

  /** At once while few calls are under way, otherwise after {@link #WAIT_MAX}. */
  private void sendInTime() {
    if (inFlight < CALLS_MAX) {
      sendSoon();
    } else if (!timing && !waiting.isEmpty()) {
      timing = true;
      loop.after(
          WAIT_MAX,
          () -> {
            timing = false;
            while (!waiting.isEmpty()) {
              send();
            }
          });
    }
  }

  /** Sends after the loop's current work, which may add more reads. */
  private void sendSoon() {
    if (!sending && !waiting.isEmpty()) {
      sending = true;
      loop.later(this::send);
    }
  }

  private void send() {
    sending = false;
    List<Waiting> together = new ArrayList<>();
    int keys = 0;
    for (Waiting next = waiting.peek();
        next != null && (keys == 0 || keys + next.keys().size() <= keysMax);
        next = waiting.peek()) {
      keys += next.keys().size();
      together.add(waiting.remove());
    }
    if (together.isEmpty()) {
      return;
    }
    inFlight++;
    var _ =
        ask(together.stream().flatMap(read -> read.keys().stream()).toList())
            .whenComplete((reply, failure) -> {
              inFlight--;
              sendSoon();
              if (failure == null) {
                answer(together, reply);
              } else {
                fail(together, Errors.of(failure));
              }
            });
    sendInTime();
  }

  private CompletableFuture<ReadReply> ask(List<ByteString> keys) {
    ReadRequest request =
        ReadRequest.newBuilder()
            .addAllKeys(keys)
            .setLinearizable(Linearizable.getDefaultInstance())
            .build();
    return calls.call(StoreGrpc.getReadMethod(), request, Calls.Route.ANY);
  }

  private void answer(List<Waiting> together, ReadReply reply) {
    boolean whole = reply.getContinuation().isEmpty();
    keysMax = whole ? Math.min(2 * keysMax, KEYS_MAX) : Math.max(1, reply.getRowsCount());
    if (together.size() == 1) {
      together.get(0).reply().complete(reply);
    } else {
      Map<ByteString, Row> rows = new HashMap<>();
      reply.getRowsList().forEach(row -> rows.put(row.getKey(), row));
      for (Waiting read : together) {
        if (whole || read.keys().stream().allMatch(rows::containsKey)) {
          read.reply().complete(part(read, reply, rows));
        } else {
          alone(read);
        }
      }
    }
  }

  private static ReadReply part(Waiting read, ReadReply whole, Map<ByteString, Row> rows) {
    ReadReply.Builder part =
        ReadReply.newBuilder().setOrder(whole.getOrder()).setHistory(whole.getHistory());
    for (ByteString key : read.keys()) {
      Row row = rows.get(key);
      if (row != null) {
        part.addRows(row);
      }
    }
    return part.build();
  }

  /** Retries the reads one by one if the failure may concern only one of them. */
  private void fail(List<Waiting> together, OrdinalException failure) {
    boolean concernsAll =
        switch (failure.kind()) {
          case UNAVAILABLE, TIMED_OUT, OVERLOADED, CLOSED -> true;
          case OUT_OF_RANGE, REFUSED, INVALID, DATA_LOSS, LEASE_ENDED, OTHER -> false;
        };
    for (Waiting read : together) {
      if (concernsAll || together.size() == 1) {
        read.reply().completeExceptionally(failure);
      } else {
        alone(read);
      }
    }
  }

  private void alone(Waiting read) {
    var _ =
        ask(read.keys())
            .whenComplete((reply, failure) -> {
              if (failure == null) {
                read.reply().complete(reply);
              } else {
                read.reply().completeExceptionally(failure);
              }
            });
  }
}
