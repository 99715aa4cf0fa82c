package dev.ordinal.console.http;

import dev.ordinal.console.access.Denied;
import dev.ordinal.console.page.Feed;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.WriteTimeoutHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.Semaphore;

/** Streams of server-sent events. Each has a thread that writes as fast as the browser reads. */
final class EventStreams {
  /** An open tab has one stream, and one more while it shows logs. */
  static final int STREAMS_MAX = 128;

  private static final int UNREAD_SECONDS_MAX = 30;

  private final Semaphore free = new Semaphore(STREAMS_MAX);

  /** Takes over the connection, or throws {@link Denied}. A failure becomes the last event. */
  void open(Channel connection, Feed feed) {
    if (!free.tryAcquire()) {
      throw new Denied(
          Denied.Reason.UNAVAILABLE,
          "The console has %d live pages open. Close some, or run another console."
              .formatted(STREAMS_MAX));
    }
    Thread writer = Thread.startVirtualThread(() -> run(connection, feed));
    var _ = connection.closeFuture().addListener(_ -> writer.interrupt());
  }

  private void run(Channel connection, Feed feed) {
    try {
      var _ = connection.pipeline().addFirst(new WriteTimeoutHandler(UNREAD_SECONDS_MAX));
      var _ = connection.writeAndFlush(Replies.streamHead()).await();
      connection.config().setAutoRead(true);
      feed.produce(event -> send(connection, "message", event));
      send(connection, "end", Map.of());
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (IOException | RuntimeException failure) {
      send(connection, "problem", Replies.problem(failure));
    } finally {
      free.release();
      var _ =
          connection
              .writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
              .addListener(ChannelFutureListener.CLOSE);
    }
  }

  /** JSON has no line breaks, so no text can end its event. */
  private static void send(Channel connection, String type, Object event) {
    String text = "event: %s\ndata: %s\n\n".formatted(type, Replies.json(event));
    var _ =
        connection
            .writeAndFlush(
                new DefaultHttpContent(Unpooled.copiedBuffer(text, StandardCharsets.UTF_8)))
            .awaitUninterruptibly();
  }
}
