package dev.ordinal.server.etcd.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.ordinal.server.outbound.LargeMessage;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.outbound.PieceWriter;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One HTTP request as a gRPC call. Its listener is called on the event loop only. A stream's
 * messages are lines of the form <code>{"result":...}</code>.
 */
final class GatewayCall<R> extends ServerCall<byte[], R> implements PieceWriter {
  private static final String LINE_START = "{\"result\":";
  private static final String LINE_END = "}\n";

  private final MethodDescriptor<byte[], R> method;
  private final Attributes connection;
  private final HttpReply reply;
  private final Queue<byte[]> requests;
  private final Context.CancellableContext context = Context.ROOT.withCancellation();
  private final AtomicInteger unwritten = new AtomicInteger();
  private ServerCall.Listener<byte[]> listener = new ServerCall.Listener<>() {};
  private long wanted;
  private boolean halfClosed;
  private boolean ended;
  private volatile boolean cancelled;

  /** Belongs to the sender. */
  private boolean begun;

  /** Whether a message is partly sent. Belongs to the sender. */
  private boolean midMessage;

  GatewayCall(
      MethodDescriptor<byte[], R> method,
      Attributes connection,
      HttpReply reply,
      List<byte[]> requests) {
    this.method = method;
    this.connection = connection;
    this.reply = reply;
    this.requests = new ArrayDeque<>(requests);
  }

  void start(Outbound outbound, Metadata headers, ServerCallHandler<byte[], R> handler) {
    context.addListener(_ -> abortUnlessEnded(), reply::inOrder);
    context.run(() -> listener = outbound.startCall(this, context, headers, handler));
    reply.inOrder(this::signalReady);
  }

  /** The server cancels the context of a client that does not read. */
  private void abortUnlessEnded() {
    if (!ended) {
      reply.abort();
    }
  }

  @Override
  public void request(int count) {
    reply.inOrder(() -> {
      wanted += count;
      deliver();
    });
  }

  private void deliver() {
    while (!ended && wanted > 0 && !requests.isEmpty()) {
      wanted--;
      listener.onMessage(requests.remove());
    }
    if (!ended && requests.isEmpty() && !halfClosed) {
      halfClosed = true;
      listener.onHalfClose();
    }
  }

  /** They go out with the first message, so that an early error still has its HTTP status. */
  @Override
  public void sendHeaders(Metadata headers) {}

  @Override
  public void sendMessage(R message) {
    unwritten.incrementAndGet();
    if (!isStream()) {
      begun = true;
      reply.json(HttpResponseStatus.OK, JsonMessages.print("", (Message) message, ""), this::done);
      return;
    }
    beginStream();
    reply.part(JsonMessages.print(LINE_START, (Message) message, LINE_END), this::written);
  }

  @Override
  public Iterator<ByteString> encode(LargeMessage message) {
    return isStream()
        ? JsonPieces.asChunk(() -> JsonPieces.of(LINE_START, message, LINE_END), reply)
        : JsonPieces.of("", message, "");
  }

  @Override
  public void write(ByteBuf piece, boolean last, Runnable written) {
    beginStream();
    midMessage = !last;
    if (isStream()) {
      reply.raw(piece, written);
      return;
    }
    reply.part(piece, written);
    if (last) {
      reply.end(this::done);
    }
  }

  @Override
  public void close(Status status, Metadata trailers) {
    if (midMessage) {
      // HTTP has no other way to say that a body is incomplete.
      reply.inOrder(reply::abort);
    } else if (!begun && !status.isOk()) {
      String error = isStream() ? JsonMessages.streamError(status) : JsonMessages.error(status);
      reply.json(JsonMessages.httpStatus(status), HttpReply.bytes(error), this::done);
    } else if (isStream()) {
      beginStream();
      if (!status.isOk()) {
        reply.part(HttpReply.bytes(JsonMessages.streamError(status)), () -> {});
      }
      reply.end(this::done);
    }
  }

  private boolean isStream() {
    return !method.getType().serverSendsOneMessage();
  }

  private void beginStream() {
    if (!begun) {
      begun = true;
      reply.begin();
    }
  }

  private void written() {
    unwritten.decrementAndGet();
    signalReady();
  }

  private void signalReady() {
    if (!ended && isReady()) {
      listener.onReady();
    }
  }

  private void done() {
    end(listener::onComplete);
  }

  /** The connection has closed. */
  void cancel() {
    cancelled = !ended;
    end(listener::onCancel);
  }

  private void end(Runnable notification) {
    if (!ended) {
      ended = true;
      notification.run();
      context.close();
    }
  }

  @Override
  public boolean isReady() {
    return unwritten.get() == 0;
  }

  @Override
  public void setOnReadyThreshold(int bytes) {}

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public Attributes getAttributes() {
    return connection;
  }

  @Override
  public MethodDescriptor<byte[], R> getMethodDescriptor() {
    return method;
  }
}
