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
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets one gRPC port serve callers with and without TLS, and HTTP/1.1 too if it has a handler for
 * that. A connection that starts with the preface of HTTP/2 belongs to gRPC.
 */
public final class SharedPort implements ProtocolNegotiator {
  /** The transport attribute of each gRPC connection to a port that also serves HTTP/1.1. */
  public static final Attributes.Key<Http2> HTTP2 = Attributes.Key.create("http2");

  private static final byte[] PREFACE = "PRI ".getBytes(StandardCharsets.US_ASCII);
  private static final int FRAME_HEADER_BYTES = 9;
  private static final byte[] GRPC_REFUSAL = grpcRefusal();
  private static final byte[] HTTP_REFUSAL =
      "HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\nthis port takes only https\n"
          .getBytes(StandardCharsets.US_ASCII);

  private final ProtocolNegotiator grpc = InternalProtocolNegotiators.serverPlaintext();
  private final @Nullable Http http;
  private final boolean tlsRequired;
  private final Handshake.@Nullable Port tls;

  /** A connection below gRPC. Only its event loop may use the handler. */
  public record Http2(Channel channel, Http2ConnectionHandler handler) {}

  /** Serves the connections that do not speak HTTP/2. */
  public interface Http {
    /** The pipeline for one connection, which has the transport attributes of gRPC. */
    List<ChannelHandler> handlers(Attributes connection);
  }

  /** {@code http}: null for a port that serves only gRPC. */
  SharedPort(
      Encryption encryption, Listener.Callers callers, EventLoops loops, @Nullable Http http) {
    TlsCredentials credentials = encryption.credentials();
    this.http = http;
    this.tlsRequired = encryption.required();
    if (credentials == null) {
      this.tls = null;
      return;
    }
    SslContext context =
        http == null
            ? NettyTls.grpcServer(credentials, callers.certificate())
            : NettyTls.grpcAndHttpServer(credentials, callers.certificate());
    this.tls =
        new Handshake.Port(
            context, new CallerCertificate.Port(credentials, callers), loops.handshakes(callers));
  }

  /** Empty settings, and a GOAWAY whose words gRPC shows to the caller (RFC 9113, 6.8). */
  private static byte[] grpcRefusal() {
    byte[] words =
        "this port takes only TLS: give the client a certificate, or the authority, with --tls-cert"
            .getBytes(StandardCharsets.US_ASCII);
    int bytes = 2 * Integer.BYTES + words.length;
    return ByteBuffer.allocate(2 * FRAME_HEADER_BYTES + bytes)
        .put(header(0, Http2FrameTypes.SETTINGS))
        .put(header(bytes, Http2FrameTypes.GO_AWAY))
        .putInt(0)
        .putInt((int) Http2Error.NO_ERROR.code())
        .put(words)
        .array();
  }

  private static byte[] header(int bytes, byte type) {
    return ByteBuffer.allocate(FRAME_HEADER_BYTES).putInt(bytes << Byte.SIZE | type).array();
  }

  /**
   * Takes over the connections of {@code server}. gRPC's handshake timeout would end those of
   * HTTP/1.1, so there it is off. The port's memory ledger closes silent connections instead.
   */
  void install(NettyServerBuilder server) {
    server.protocolNegotiator(this);
    if (http != null) {
      server.handshakeTimeout(Long.MAX_VALUE, TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public AsciiString scheme() {
    return grpc.scheme();
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler handler) {
    Handshake.Port port = tls;
    if (port == null) {
      return new Preface(handler);
    }
    return new FirstByte() {
      @Override
      protected ChannelHandler tls() {
        return new Handshake(port, new Preface(handler));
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
            .writeAndFlush(Unpooled.wrappedBuffer(isGrpc ? GRPC_REFUSAL : HTTP_REFUSAL))
            .addListener(ChannelFutureListener.CLOSE);
        return;
      }
      Attributes connection = attributes(context.channel(), encrypted);
      if (http == null) {
        startGrpc(context, connection);
      } else if (isGrpc) {
        Http2 below = new Http2(context.channel(), handler);
        startGrpc(context, connection.toBuilder().set(HTTP2, below).build());
      } else {
        for (ChannelHandler each : http.handlers(connection).reversed()) {
          context.pipeline().addAfter(context.name(), null, each);
        }
      }
      context.pipeline().remove(this);
    }

    private void startGrpc(ChannelHandlerContext context, Attributes connection) {
      context.pipeline().addAfter(context.name(), null, grpc.newHandler(handler));
      context.fireUserEventTriggered(
          InternalProtocolNegotiationEvent.withAttributes(
              InternalProtocolNegotiationEvent.getDefault(), connection));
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
