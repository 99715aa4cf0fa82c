package dev.ordinal.server.forward;

import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.proto.peer.v1.ForwardReply;
import dev.ordinal.proto.peer.v1.ForwardRequest;
import dev.ordinal.proto.peer.v1.ForwardedResult;
import dev.ordinal.proto.peer.v1.ForwardedWrites;
import dev.ordinal.proto.peer.v1.ForwardingGrpc;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.error.ForwardingErrors;
import dev.ordinal.server.error.RequestFailure;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection that forwards writes to one node. It sends nothing before the handshake, so a
 * write that is still queued when the call ends surely had no effect. One that was sent is then
 * undetermined. Thread-safe; results are reported outside the lock.
 */
final class LeaderLink {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderLink.class);

  /** The window: unanswered writes. It bounds the leader's memory for this follower. */
  private static final int SENT_MAX = 4_096;

  private static final long SENT_BYTES_MAX = 8L << 20;

  /** A message takes no more writes once it has this size. */
  private static final int MESSAGE_BYTES = 256 << 10;

  private final int node;
  private final ManagedChannel channel;
  private final ClientCall<ForwardRequest, ForwardReply> call;
  private final Executor loop;
  private final WriteFigures figures;
  private final BiConsumer<PendingWrite, WriteResult> results;

  private final Queue<PendingWrite> queued = new ArrayDeque<>();

  /** These go first, and may exceed the window by half. */
  private final Queue<PendingWrite> light = new ArrayDeque<>();

  private final Map<Long, PendingWrite> sent = new HashMap<>();
  private long sentBytes;
  private long lastId;
  private boolean greeted;
  private boolean flushDue;

  /** Why no more writes are taken; null while they are. */
  private volatile @Nullable RequestFailure refusal;

  LeaderLink(
      int node,
      ManagedChannel channel,
      Executor loop,
      WriteFigures figures,
      BiConsumer<PendingWrite, WriteResult> results) {
    this.node = node;
    this.channel = channel;
    this.call = channel.newCall(ForwardingGrpc.getForwardMethod(), CallOptions.DEFAULT);
    this.loop = loop;
    this.figures = figures;
    this.results = results;
  }

  synchronized void open(Hello hello) {
    call.start(new Replies(), new Metadata());
    call.request(Integer.MAX_VALUE);
    call.sendMessage(ForwardRequest.newBuilder().setHello(hello).build());
  }

  int node() {
    return node;
  }

  boolean takesWrites() {
    return refusal == null;
  }

  /** Whether no write waits for a result. */
  synchronized boolean isIdle() {
    return sent.isEmpty() && queued.isEmpty() && light.isEmpty();
  }

  /** Writes that are queued before the event loop's next turn travel in one message. */
  void send(PendingWrite write) {
    RequestFailure refused;
    synchronized (this) {
      refused = refusal;
      if (refused == null) {
        (write.isLight() ? light : queued).add(write);
        flushSoon();
        return;
      }
    }
    results.accept(write, new WriteResult.Failed(refused));
  }

  private void flushSoon() {
    if (!flushDue) {
      flushDue = true;
      loop.execute(this::flush);
    }
  }

  private synchronized void flush() {
    flushDue = false;
    while (greeted && canSend()) {
      ForwardRequest request = nextMessage();
      if (request.getBatchesCount() > 0) {
        figures.add(WriteFigures.Event.BATCH);
        call.sendMessage(request);
      }
    }
  }

  private boolean canSend() {
    return light.isEmpty()
        ? !queued.isEmpty() && sent.size() < SENT_MAX && sentBytes < SENT_BYTES_MAX
        : sent.size() < SENT_MAX * 3 / 2 && sentBytes < SENT_BYTES_MAX * 3 / 2;
  }

  private ForwardRequest nextMessage() {
    ForwardRequest.Builder request = ForwardRequest.newBuilder();
    ForwardedWrites.Builder batch = null;
    AuthorizedCall author = null;
    long full = sentBytes + MESSAGE_BYTES;
    long now = System.nanoTime();
    while (canSend() && sentBytes < full) {
      PendingWrite write = (light.isEmpty() ? queued : light).remove();
      if (!write.begin()) {
        continue;
      }
      if (batch == null || !isSameCaller(author, write.author())) {
        author = write.author();
        batch = request.addBatchesBuilder();
        if (author != null) {
          batch.setCaller(ForwardingCodec.encode(author));
        }
      }
      sent.put(++lastId, write);
      sentBytes += write.command().length();
      figures.add(WriteFigures.Event.FORWARDED);
      batch
          .addWritesBuilder()
          .setId(lastId)
          .setCommand(UnsafeByteOperations.unsafeWrap(write.command().bytes()))
          .setIsTransaction(write.isTransaction())
          .setConnection(write.waiter().sender().connection())
          .setTimeoutMillis(
              (int)
                  TimeUnit.NANOSECONDS.toMillis(Math.max(0, write.waiter().deadlineNanos() - now)));
    }
    return request.build();
  }

  private static boolean isSameCaller(
      @Nullable AuthorizedCall one, @Nullable AuthorizedCall other) {
    if (one == null || other == null) {
      return one == null && other == null;
    }
    return one.who().equals(other.who()) && one.method().equals(other.method());
  }

  /** Frees the queued writes that have timed out. */
  synchronized void dropAnswered() {
    queued.removeIf(PendingWrite::isAnswered);
    light.removeIf(PendingWrite::isAnswered);
  }

  /** Takes no more writes, and returns the queued ones. Those that were sent still get results. */
  void retire() {
    refuse(ForwardingErrors.noLeader("node %d is no longer the leader".formatted(node)));
  }

  private void refuse(RequestFailure why) {
    List<PendingWrite> unsent;
    synchronized (this) {
      refusal = why;
      unsent = new ArrayList<>(light);
      unsent.addAll(queued);
      light.clear();
      queued.clear();
    }
    unsent.forEach(write -> results.accept(write, new WriteResult.Failed(why)));
  }

  /** Ends the call, which leaves the sent writes undetermined. */
  void close() {
    channel.shutdownNow();
  }

  private final class Replies extends ClientCall.Listener<ForwardReply> {
    @Override
    public void onMessage(ForwardReply reply) {
      synchronized (LeaderLink.this) {
        greeted = true;
      }
      for (ForwardedResult result : reply.getResultsList()) {
        PendingWrite write = take(result.getId());
        if (write != null) {
          results.accept(write, ForwardingCodec.decode(result));
        }
      }
      flush();
    }

    private @Nullable PendingWrite take(long id) {
      synchronized (LeaderLink.this) {
        PendingWrite write = sent.remove(id);
        sentBytes -= write == null ? 0 : write.command().length();
        return write;
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      channel.shutdownNow();
      refuse(
          ForwardingErrors.noLeader(
              "the leader, node %d, takes no writes from this node: %s"
                  .formatted(node, status.getDescription())));
      List<PendingWrite> lost;
      synchronized (LeaderLink.this) {
        lost = new ArrayList<>(sent.values());
        sent.clear();
      }
      if (!lost.isEmpty()) {
        LOG.atWarn()
            .addKeyValue("node", node)
            .addKeyValue("writes", lost.size())
            .addKeyValue("status", status)
            .log("the connection to the leader broke: forwarded writes may or may not take effect");
      }
      WriteResult undetermined =
          new WriteResult.Failed(
              ForwardingErrors.undetermined("the connection to node %d broke".formatted(node)));
      lost.forEach(write -> results.accept(write, undetermined));
    }
  }
}
