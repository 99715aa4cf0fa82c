package dev.ordinal.manager.stream;

import dev.ordinal.client.Subscription;
import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Transition;
import dev.ordinal.manager.catalog.TransitionFollower;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.WriteTimeoutHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * Streams the changes of clusters to clients, line by line, until either side closes the
 * connection.
 */
public final class LineStream {
  private static final int UNREAD_SECONDS_MAX = 30;

  /** Each client needs a subscription, of which a replica allows 1,024. */
  private static final int CLIENTS_MAX = 256;

  private final ClusterStore store;
  private final String contentType;
  private final Semaphore free;

  /**
   * @param contentType of the lines
   */
  public LineStream(ClusterStore store, String contentType) {
    this(store, contentType, CLIENTS_MAX);
  }

  /** The same with another limit of clients. */
  public LineStream(ClusterStore store, String contentType, int clientsMax) {
    this.store = store;
    this.contentType = contentType;
    this.free = new Semaphore(clientsMax);
  }

  /**
   * Takes over a connection, or refuses it if there are too many.
   *
   * @param after the order ID after which it begins
   * @param lines returns the lines for one change, without line breaks; may be none
   */
  public void open(
      ChannelHandlerContext context, long after, Function<Transition, List<String>> lines) {
    if (!free.tryAcquire()) {
      String why = "Too many clients follow events here. Close one, or use another manager.";
      HttpListener.send(
          context, HttpListener.text(HttpResponseStatus.SERVICE_UNAVAILABLE, why), false);
      return;
    }
    Channel channel = context.channel();
    var _ = channel.closeFuture().addListener(_ -> free.release());
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    head.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
    HttpUtil.setTransferEncodingChunked(head, true);
    var _ = context.writeAndFlush(head);
    channel.config().setAutoRead(true);
    // A client that follows and does not read would keep its place for ever.
    var _ = context.pipeline().addFirst(new WriteTimeoutHandler(UNREAD_SECONDS_MAX));
    Subscription events = store.follow(after, new Listener(context, lines));
    // Closing blocks, which this thread must not.
    var _ = channel.closeFuture().addListener(_ -> Thread.startVirtualThread(events::close));
  }

  /** Sends to one client, as fast as it reads. */
  private record Listener(ChannelHandlerContext context, Function<Transition, List<String>> lines)
      implements TransitionFollower {
    @Override
    public void committed(Transition transition) {
      List<String> told = lines.apply(transition);
      if (told.isEmpty()) {
        return;
      }
      String text = String.join("\n", told) + "\n";
      var sent =
          context.writeAndFlush(
              new DefaultHttpContent(Unpooled.copiedBuffer(text, StandardCharsets.UTF_8)));
      var _ = sent.awaitUninterruptibly();
    }

    /** The client can reconnect and continue from what the store still has. */
    @Override
    public void ended(RuntimeException why) {
      var _ = context.close();
    }
  }
}
