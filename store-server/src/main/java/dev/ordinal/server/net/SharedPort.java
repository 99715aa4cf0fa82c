package dev.ordinal.server.net;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.FirstByte;
import dev.ordinal.client.internal.tls.NettyTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Lets one gRPC port also serve HTTP/1.1, with and without TLS. A connection that starts with the
 * preface of HTTP/2 belongs to gRPC.
 */
public final class SharedPort implements ProtocolNegotiator {
  /** The transport attribute of each connection that belongs to gRPC. */
  public static final Attributes.Key<Http2> HTTP2 = Attributes.Key.create("http2");

  private static final byte[] PREFACE = "PRI ".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] HTTP_REFUSAL =
      "HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\nthis port takes only https\n"
          .getBytes(StandardCharsets.US_ASCII);

  private final ProtocolNegotiator grpc = InternalProtocolNegotiators.serverPlaintext();
  private final Http http;
  private final boolean tlsRequired;
  private final @Nullable SslContext tls;
  private final CallerCertificate.@Nullable Port certificates;

  /** A connection below gRPC. Only its event loop may use the handler. */
  public record Http2(Channel channel, Http2ConnectionHandler handler) {}

  /** Serves the connections that do not speak HTTP/2. */
  public interface Http {
    /** The pipeline for one connection, which has the transport attributes of gRPC. */
    List<ChannelHandler> handlers(Attributes connection);
  }

  public SharedPort(Encryption encryption, Listener.Callers callers, Http http) {
    TlsCredentials credentials = encryption.credentials();
    this.http = http;
    this.tlsRequired = encryption.required();
    this.tls = credentials == null ? null : NettyTls.grpcAndHttpServer(credentials);
    this.certificates =
        credentials == null ? null : new CallerCertificate.Port(credentials, callers);
  }

  /**
   * Takes over the connections of {@code server}. gRPC's handshake timeout is turned off, because
   * it would end those of HTTP/1.1. The port's memory ledger closes silent connections instead.
   */
  public void install(NettyServerBuilder server) {
    server.protocolNegotiator(this).handshakeTimeout(Long.MAX_VALUE, TimeUnit.MILLISECONDS);
  }

  @Override
  public AsciiString scheme() {
    return grpc.scheme();
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler handler) {
    SslContext context = tls;
    if (context == null) {
      return new Preface(handler);
    }
    return new FirstByte() {
      @Override
      protected ChannelHandler tls() {
        return new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel channel) {
            ChannelPipeline pipeline = channel.pipeline();
            String here = pipeline.context(this).name();
            pipeline.addAfter(here, null, new Preface(handler));
            pipeline.addAfter(here, null, context.newHandler(channel.alloc()));
          }
        };
      }

      @Override
      protected ChannelHandler plaintext() {
        return new Preface(handler);
      }

      // The form of a refusal depends on the protocol, so Preface sends it.
      @Override
      protected byte @Nullable [] refusal() {
        return null;
      }
    };
  }

  @Override
  public void close() {
    grpc.close();
  }

  /** Reads the first bytes, and replaces itself with the handlers of their protocol. */
  private final class Preface extends ByteToMessageDecoder {
    private final GrpcHttp2ConnectionHandler handler;

    Preface(GrpcHttp2ConnectionHandler handler) {
      this.handler = handler;
    }

    /** gRPC's negotiation starts only when the protocol is known. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
      if (certificates != null
          && event instanceof SslHandshakeCompletionEvent handshake
          && handshake.cause() instanceof SSLHandshakeException failure) {
        certificates.logFailed(failure);
      }
      if (!(event instanceof ProtocolNegotiationEvent)) {
        super.userEventTriggered(context, event);
      }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if (in.readableBytes() < PREFACE.length) {
        return;
      }
      boolean isGrpc =
          in.slice(in.readerIndex(), PREFACE.length).equals(Unpooled.wrappedBuffer(PREFACE));
      SslHandler encrypted = context.pipeline().get(SslHandler.class);
      if (encrypted == null && tlsRequired) {
        in.skipBytes(in.readableBytes());
        context
            .writeAndFlush(Unpooled.wrappedBuffer(isGrpc ? TlsNegotiator.REFUSAL : HTTP_REFUSAL))
            .addListener(ChannelFutureListener.CLOSE);
        return;
      }
      Attributes connection = attributes(context.channel(), encrypted);
      if (isGrpc) {
        Http2 below = new Http2(context.channel(), handler);
        context.pipeline().addAfter(context.name(), null, grpc.newHandler(handler));
        context.fireUserEventTriggered(
            InternalProtocolNegotiationEvent.withAttributes(
                InternalProtocolNegotiationEvent.getDefault(),
                connection.toBuilder().set(HTTP2, below).build()));
      } else {
        Attributes checked =
            certificates == null ? connection : certificates.transportReady(connection);
        for (ChannelHandler each : http.handlers(checked).reversed()) {
          context.pipeline().addAfter(context.name(), null, each);
        }
      }
      context.pipeline().remove(this);
    }

    private static Attributes attributes(Channel channel, @Nullable SslHandler encrypted) {
      Attributes.Builder attributes =
          Attributes.newBuilder()
              .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, channel.localAddress())
              .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, channel.remoteAddress());
      if (encrypted != null) {
        attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, encrypted.engine().getSession());
      }
      return attributes.build();
    }
  }
}
