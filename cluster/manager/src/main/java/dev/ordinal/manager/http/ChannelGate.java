package dev.ordinal.manager.http;

import dev.ordinal.common.Printable;
import dev.ordinal.http.ErrorText;
import dev.ordinal.http.HttpListener;
import dev.ordinal.http.OriginCheck;
import dev.ordinal.manager.agents.AgentChannels;
import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.agents.CallerService;
import dev.ordinal.manager.agents.PeerManagers;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelMultiplexer;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.ChannelSocket;
import dev.ordinal.manager.metrics.MetricPage;
import dev.ordinal.manager.model.EcsException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Admits the callers and the other managers that open channels, and counts them. */
final class ChannelGate {
  /** Each holds up to a window in both directions, and more if it reads many tasks. */
  static final int CHANNELS_MAX = 1_024;

  private static final Logger LOG = LoggerFactory.getLogger(ChannelGate.class);

  private final AgentChannels agents;
  private final Map<String, CallerService> services;
  private final Authorizer authorizer;
  private final Semaphore free = new Semaphore(CHANNELS_MAX);
  private final LongAdder admitted = new LongAdder();
  private final LongAdder refused = new LongAdder();

  /**
   * @param services by the kind of channel
   */
  ChannelGate(AgentChannels agents, Map<String, CallerService> services, Authorizer authorizer) {
    this.agents = agents;
    this.services = Map.copyOf(services);
    this.authorizer = authorizer;
  }

  boolean isMeant(SignedRequest request) {
    return request.uri().startsWith(ChannelSocket.PATH + "?") || isRelay(request);
  }

  private static boolean isRelay(SignedRequest request) {
    return request.uri().startsWith(PeerManagers.PATH + "?");
  }

  /** Takes over the connection and {@code message}. */
  void open(ChannelHandlerContext context, FullHttpRequest message, SignedRequest request) {
    try {
      CallerSocket socket = new CallerSocket(admit(context, message.headers(), request));
      takePlace(context);
      context.executor().execute(() -> shakeHands(context, message, socket));
    } catch (EcsException refusal) {
      message.release();
      refuse(context, String.valueOf(refusal.getMessage()));
    } catch (RuntimeException malformed) {
      message.release();
      LOG.atDebug().setCause(malformed).log("a request is not valid");
      refuse(context, "The request is not valid.");
    }
  }

  private ChannelMultiplexer.Acceptor admit(
      ChannelHandlerContext context, HttpHeaders headers, SignedRequest request) {
    if (OriginCheck.isSocketFromPage(headers)) {
      throw EcsException.client("A web page cannot open a channel.");
    }
    String digest = request.parameter(ChannelSocket.DIGEST).orElse("");
    if (isRelay(request)) {
      agents.peers().admit(request.header(PeerManagers.HEADER), digest);
      return once(
          digest, (opening, channel) -> agents.relay(ChannelRequest.parse(opening), channel));
    }
    InetSocketAddress address = (InetSocketAddress) context.channel().remoteAddress();
    Authorizer.Admitted signer = authorizer.admit(request);
    Caller caller =
        new Caller(
            signer.accessKey(), address, request.header("host"), () -> authorizer.current(signer));
    return once(
        digest,
        (opening, channel) -> {
          ChannelRequest asked = ChannelRequest.parse(opening);
          asked.select(services, "manager").serve(caller, asked.body(), channel);
        });
  }

  /** Serves only the request that the signature covers, and only once. */
  private static ChannelMultiplexer.Acceptor once(
      String digest, ChannelMultiplexer.Acceptor service) {
    AtomicBoolean isUsed = new AtomicBoolean();
    return (opening, channel) -> {
      if (isUsed.getAndSet(true) || !ChannelRequest.digest(opening).equals(digest)) {
        throw new ChannelException("A connection serves one request: the one that its URL names.");
      }
      service.serve(opening, channel);
    };
  }

  private void takePlace(ChannelHandlerContext context) {
    if (!free.tryAcquire()) {
      throw EcsException.client(
          "This manager has %d open channels, its limit. Close one, or use another manager.",
          CHANNELS_MAX);
    }
    var _ = context.channel().closeFuture().addListener(_ -> free.release());
  }

  private void shakeHands(
      ChannelHandlerContext context, FullHttpRequest message, CallerSocket socket) {
    if (SocketUpgrade.shakeHands(context, message, socket, ChannelMultiplexer.FRAME_BYTES_MAX)) {
      admitted.increment();
    } else {
      refuse(context, "Only websockets can be opened here.");
    }
  }

  private void refuse(ChannelHandlerContext context, String why) {
    refused.increment();
    LOG.atInfo()
        .addKeyValue("from", context.channel().remoteAddress())
        .addKeyValue("reason", Printable.of(ErrorText.of(why)))
        .log("channel refused");
    FullHttpResponse response = HttpListener.text(HttpResponseStatus.BAD_REQUEST, why);
    response
        .headers()
        .set(ChannelSocket.REFUSAL, URLEncoder.encode(ErrorText.of(why), StandardCharsets.UTF_8));
    HttpListener.send(context, response, false);
  }

  void writeMetrics(MetricPage page) {
    page.gauge(
        "manager_channels",
        CHANNELS_MAX - free.availablePermits(),
        "Open channels of callers and other managers, up to %d.".formatted(CHANNELS_MAX));
    page.counter("manager_channels_admitted", admitted.sum(), "Such channels that were admitted.");
    page.counter(
        "manager_channels_refused",
        refused.sum(),
        "Those refused for a signature, right or limit.");
  }
}
