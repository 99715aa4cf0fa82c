package dev.ordinal.server.etcd.gateway;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.stream.ChunkedStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.RejectedExecutionException;

/**
 * The response to one HTTP request. Any thread may use it, one at a time. Bodies stay on the heap
 * and are written in pieces, so that a large one takes little direct memory.
 */
final class HttpReply {
  private static final int PIECE_BYTES = 64 << 10;

  private final ChannelHandlerContext connection;
  private final boolean keepAlive;
  private final boolean headOnly;
  private final boolean chunked;
  private final Runnable finished;

  /** {@code finished} runs on the event loop, after the whole response is written. */
  HttpReply(ChannelHandlerContext connection, HttpRequest request, Runnable finished) {
    this.connection = connection;
    this.chunked = !request.protocolVersion().equals(HttpVersion.HTTP_1_0);
    this.keepAlive =
        chunked && HttpUtil.isKeepAlive(request) && request.decoderResult().isSuccess();
    this.headOnly = request.method().equals(HttpMethod.HEAD);
    this.finished = finished;
  }

  void text(HttpResponseStatus status, String line) {
    whole(status, "text/plain; charset=utf-8", bytes(line + "\n"), () -> {});
  }

  void json(HttpResponseStatus status, String body) {
    json(status, bytes(body), () -> {});
  }

  void json(HttpResponseStatus status, ByteBuf body, Runnable written) {
    whole(status, "application/json", body, written);
  }

  static ByteBuf bytes(String text) {
    return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8));
  }

  private void whole(HttpResponseStatus status, String type, ByteBuf body, Runnable written) {
    HttpResponse head = head(status, type);
    HttpUtil.setContentLength(head, body.readableBytes());
    inOrder(() -> {
      var _ = connection.write(head);
      if (!headOnly) {
        var _ = connection.write(body.readableBytes() <= PIECE_BYTES ? body : pieces(body));
      }
      writeEnd(written);
    });
  }

  /** Starts a response of unknown length. */
  void begin() {
    HttpResponse head = head(HttpResponseStatus.OK, "application/json");
    HttpUtil.setTransferEncodingChunked(head, chunked);
    inOrder(() -> {
      var _ = connection.write(head);
    });
  }

  /** Sends {@code body} as one HTTP chunk. Some clients parse each chunk by itself. */
  void part(ByteBuf body, Runnable written) {
    raw(
        Unpooled.wrappedBuffer(bytes(chunkStart(body.readableBytes())), body, bytes(chunkEnd())),
        written);
  }

  String chunkStart(long bytes) {
    return chunked ? Long.toHexString(bytes) + "\r\n" : "";
  }

  String chunkEnd() {
    return chunked ? "\r\n" : "";
  }

  /** Sends bytes of the body that the caller has framed as chunks. */
  void raw(ByteBuf framed, Runnable written) {
    inOrder(() -> connection.writeAndFlush(pieces(framed)).addListener(_ -> written.run()));
  }

  void end(Runnable written) {
    inOrder(() -> writeEnd(written));
  }

  private void writeEnd(Runnable written) {
    connection
        .writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
        .addListener(_ -> {
          written.run();
          if (keepAlive) {
            finished.run();
          } else {
            abort();
          }
        });
  }

  void abort() {
    var _ = connection.close();
  }

  /** Always queued: a direct write on the event loop would overtake those of other threads. */
  void inOrder(Runnable task) {
    try {
      connection.executor().execute(task);
    } catch (RejectedExecutionException stopping) {
      // The connection has closed with its event loop.
    }
  }

  private HttpResponse head(HttpResponseStatus status, String type) {
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
    head.headers().set(HttpHeaderNames.CONTENT_TYPE, type).set("x-content-type-options", "nosniff");
    HttpUtil.setKeepAlive(head, keepAlive);
    return head;
  }

  /** The HTTP codec passes these on unchanged. */
  private static ChunkedStream pieces(ByteBuf body) {
    return new ChunkedStream(new ByteBufInputStream(body), PIECE_BYTES);
  }
}
