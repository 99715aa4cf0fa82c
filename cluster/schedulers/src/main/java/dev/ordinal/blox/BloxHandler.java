package dev.ordinal.blox;

import dev.ordinal.blox.api.BloxApi;
import dev.ordinal.blox.api.Call;
import dev.ordinal.blox.api.StateStreams;
import dev.ordinal.http.HttpListener;
import dev.ordinal.http.OriginCheck;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.stream.LineStream;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles one connection: requests to the API, or a stream. */
final class BloxHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  private static final Logger LOG = LoggerFactory.getLogger(BloxHandler.class);

  private final BloxApi api;
  private final StateStreams streams;
  private final LineStream stream;
  private final Executor workers;

  BloxHandler(BloxApi api, StateStreams streams, LineStream stream, Executor workers) {
    this.api = api;
    this.streams = streams;
    this.stream = stream;
    this.workers = workers;
  }

  /** Listens for clients of both services. */
  static HttpListener listen(InetSocketAddress address, ApiContext site) {
    BloxApi api = new BloxApi(site);
    StateStreams streams = new StateStreams(site);
    LineStream stream = new LineStream(site.store(), "application/octet-stream");
    return HttpListener.start(
        address, workers -> () -> new BloxHandler(api, streams, stream, workers));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest message) {
    if (OriginCheck.isFromPage(message.headers())) {
      String why = "Requests of web pages are refused: this one has the header Origin.";
      HttpListener.send(context, HttpListener.text(HttpResponseStatus.FORBIDDEN, why), false);
      return;
    }
    boolean keepAlive = HttpUtil.isKeepAlive(message);
    Call call;
    try {
      call = call(message);
    } catch (IllegalArgumentException malformed) {
      String why = "The address is not valid: " + message.uri();
      HttpListener.send(context, HttpListener.text(HttpResponseStatus.BAD_REQUEST, why), keepAlive);
      return;
    }
    workers.execute(() -> {
      if (streams.isMeant(call)) {
        follow(context, call);
      } else {
        HttpListener.send(context, api.answer(call), keepAlive);
      }
    });
  }

  /** Throws {@link IllegalArgumentException} if the address has an invalid percent encoding. */
  private static Call call(FullHttpRequest message) {
    QueryStringDecoder uri = new QueryStringDecoder(message.uri());
    return new Call(
        message.method().name(),
        uri.rawPath(),
        uri.parameters(),
        message.content().toString(StandardCharsets.UTF_8));
  }

  private void follow(ChannelHandlerContext context, Call call) {
    long after;
    try {
      after = streams.after(call);
    } catch (RuntimeException refusal) {
      HttpListener.send(context, BloxApi.refusal(call, refusal), false);
      return;
    }
    stream.open(context, after, transition -> streams.lines(call, transition.changed()));
  }

  /** The client has disconnected, does not speak HTTP, or connected during the shutdown. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.atDebug().setCause(cause).log("a connection ends");
    var _ = context.close();
  }
}
