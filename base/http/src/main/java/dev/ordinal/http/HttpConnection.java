package dev.ordinal.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP connection. It reads a request only after answering the one before. It closes when the
 * client is too slow or sends an invalid request. Runs only on the event loop.
 */
final class HttpConnection extends ChannelDuplexHandler {
  /** The memory that a request takes in addition to its body. */
  private static final int HEADER_BYTES = 1 << 10;

  /** A request without a body has two parts: its head and its end. */
  private static final int PIPELINED_PARTS_MAX = 128;

  private final Queue<HttpObject> pipelined = new ArrayDeque<>();
  private final Channel channel;
  private final ConnectionLimits limits;
  private Phase phase = Phase.IDLE;
  private @Nullable Future<?> deadline;
  private ByteBuf body = Unpooled.EMPTY_BUFFER;

  /** Whether the bytes received last contained at least a whole header. */
  private boolean isUnderstood;

  /** Whether a pipelined request was discarded, so that the connection must close. */
  private boolean isLast;

  private long heldBytes;

  /** How much of its answer the client had read at the last check. */
  private long takenBytes;

  HttpConnection(Channel channel, ConnectionLimits limits) {
    this.channel = channel;
    this.limits = limits;
  }

  /** What the connection waits for. */
  enum Phase {
    /** No request has begun. */
    IDLE,
    /** Part of a request has arrived. */
    REQUEST,
    /** The request has arrived and waits for its turn. */
    TURN,
    WORK,
    /** The client reads its answer. */
    ANSWER,
    /**
     * The last answer was sent. The client may still be sending, and would lose the answer if the
     * connection closed now.
     */
    FAREWELL,
    /** An endless answer is sent, as fast as the client reads it. */
    STREAM
  }

  Phase phase() {
    return phase;
  }

  /** The bytes held in memory for this client. */
  long heldBytes() {
    return heldBytes;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    limits.opened(this, channel);
    enter(context, Phase.IDLE);
  }

  /** The client has disconnected, or the connection was upgraded. */
  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    letGo();
  }

  /** Closes the connection at once. */
  void drop() {
    letGo();
    var _ = channel.close();
  }

  private void letGo() {
    stopClock();
    phase = Phase.FAREWELL;
    forget();
    pipelined.forEach(ReferenceCountUtil::release);
    pipelined.clear();
    limits.left(this);
  }

  private void forget() {
    body.release();
    body = Unpooled.EMPTY_BUFFER;
    hold(-heldBytes);
  }

  private void hold(long more) {
    heldBytes += more;
    limits.held(more);
  }

  private void enter(ChannelHandlerContext context, Phase next) {
    stopClock();
    phase = next;
    takenBytes = 0;
    limits.moved(this);
    startClock(context);
  }

  private void stopClock() {
    if (deadline != null) {
      boolean _ = deadline.cancel(false);
    }
  }

  private void startClock(ChannelHandlerContext context) {
    Duration timeout = timeout();
    if (timeout.isPositive()) {
      deadline =
          context
              .executor()
              .schedule(() -> expire(context), timeout.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private Duration timeout() {
    HttpTimeouts timeouts = limits.bounds().timeouts();
    return switch (phase) {
      case IDLE -> timeouts.idle();
      case REQUEST -> timeouts.request();
      case ANSWER -> timeouts.answer();
      case FAREWELL -> timeouts.linger();
      case TURN, WORK, STREAM -> Duration.ZERO;
    };
  }

  private void expire(ChannelHandlerContext context) {
    if (phase == Phase.REQUEST) {
      refuse(
          context,
          HttpResponseStatus.REQUEST_TIMEOUT,
          "A request must arrive within %d s. Part of this one is missing."
              .formatted(timeout().toSeconds()));
    } else if (phase == Phase.ANSWER && isTaken()) {
      startClock(context);
    } else {
      drop();
    }
  }

  /** Whether the client has read some of its answer since the last check. */
  private boolean isTaken() {
    ChannelOutboundBuffer leaving = channel.unsafe().outboundBuffer();
    long before = takenBytes;
    takenBytes = leaving == null ? 0 : leaving.currentProgress();
    return takenBytes > before;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    isUnderstood = true;
    switch (phase) {
      case IDLE, REQUEST -> take(context, (HttpObject) message);
      case TURN, WORK, ANSWER -> postpone((HttpObject) message);
      case FAREWELL, STREAM -> ReferenceCountUtil.release(message);
    }
  }

  /** The client has sent more before it had its answer. */
  private void postpone(HttpObject part) {
    if (limits.bounds().isReadOnly() && !isLast && pipelined.size() < PIPELINED_PARTS_MAX) {
      pipelined.add(part);
    } else {
      isLast = true;
      ReferenceCountUtil.release(part);
    }
  }

  /** Called after each read, perhaps with less than a whole header. */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    if (phase == Phase.IDLE && !isUnderstood) {
      enter(context, Phase.REQUEST);
    }
    isUnderstood = false;
    context.fireChannelReadComplete();
  }

  private void take(ChannelHandlerContext context, HttpObject part) {
    if (phase == Phase.IDLE) {
      enter(context, Phase.REQUEST);
    }
    Optional<RequestFault> fault =
        RequestFault.of(part, body.readableBytes(), limits.bounds().bodyBytes());
    if (fault.isPresent()) {
      ReferenceCountUtil.release(part);
      refuse(context, fault.get().status(), fault.get().text());
    } else if (part instanceof HttpContent content) {
      gather(content);
      if (part instanceof LastHttpContent && phase == Phase.REQUEST) {
        finish(context);
      }
    } else {
      body = Unpooled.buffer();
      hold(HEADER_BYTES);
      context.fireChannelRead(part);
    }
  }

  /** Copies the bytes, as a part of a buffer keeps the whole buffer in memory. */
  private void gather(HttpContent content) {
    int bytes = content.content().readableBytes();
    body.writeBytes(content.content());
    content.release();
    hold(bytes);
  }

  private void finish(ChannelHandlerContext context) {
    if (ByteBufUtil.isText(body, StandardCharsets.UTF_8)) {
      channel.config().setAutoRead(false);
      enter(context, Phase.TURN);
      limits.takeTurn(this);
    } else {
      String why = "The body of a request must be UTF-8 text.";
      refuse(context, HttpResponseStatus.BAD_REQUEST, why);
    }
  }

  /** Passes the request on, when its turn has come. */
  void work() {
    ChannelHandlerContext context = channel.pipeline().context(this);
    enter(context, Phase.WORK);
    ByteBuf whole = body;
    body = Unpooled.EMPTY_BUFFER;
    context.fireChannelRead(new DefaultLastHttpContent(whole));
  }

  /** Sends the reason and closes the connection. */
  private void refuse(ChannelHandlerContext context, HttpResponseStatus status, String why) {
    FullHttpResponse response = HttpListener.text(status, why);
    HttpUtil.setContentLength(response, response.content().readableBytes());
    isLast = true;
    write(context, response, context.newPromise());
    context.flush();
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (message instanceof FullHttpResponse answer && !isInterim(answer)) {
      enter(context, Phase.ANSWER);
      forget();
      hold(answer.content().readableBytes());
      HttpUtil.setKeepAlive(answer, HttpUtil.isKeepAlive(answer) && !isLast);
      boolean keepAlive = HttpUtil.isKeepAlive(answer);
      promise.addListener(sent -> answered(context, keepAlive, sent.isSuccess()));
    } else if (message instanceof HttpResponse head && !isInterim(head)) {
      enter(context, Phase.STREAM);
      forget();
    }
    var _ = context.write(message, promise);
  }

  private static boolean isInterim(HttpResponse response) {
    return response.status().codeClass() == HttpStatusClass.INFORMATIONAL;
  }

  private void answered(ChannelHandlerContext context, boolean keepAlive, boolean isSent) {
    if (!isSent || phase != Phase.ANSWER) {
      drop();
      return;
    }
    forget();
    enter(context, keepAlive ? Phase.IDLE : Phase.FAREWELL);
    if (!keepAlive && channel instanceof DuplexChannel duplex) {
      var _ = duplex.shutdownOutput();
    }
    channel.config().setAutoRead(true);
    while (!pipelined.isEmpty() && (phase == Phase.IDLE || phase == Phase.REQUEST)) {
      take(context, pipelined.remove());
    }
  }
}
