package dev.ordinal.server.net;

import dev.ordinal.client.internal.tls.FirstByte;
import dev.ordinal.client.internal.tls.NettyTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.ssl.ClientAuth;
import io.netty.util.AsciiString;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Lets one gRPC port answer with TLS, and in plaintext too unless that is refused. */
final class TlsNegotiator implements ProtocolNegotiator {
  private static final int FRAME_HEADER_BYTES = 9;
  static final byte[] REFUSAL = refused();

  private final ProtocolNegotiator tls;
  private final ProtocolNegotiator plaintext = InternalProtocolNegotiators.serverPlaintext();
  private final boolean required;

  /** {@code callers}: whether they need a certificate. */
  TlsNegotiator(TlsCredentials credentials, ClientAuth callers, boolean required) {
    this.tls = InternalProtocolNegotiators.serverTls(NettyTls.grpcServer(credentials, callers));
    this.required = required;
  }

  @Override
  public AsciiString scheme() {
    return tls.scheme();
  }

  @Override
  public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
    return new FirstByte() {
      @Override
      protected ChannelHandler tls() {
        return tls.newHandler(grpc);
      }

      @Override
      protected ChannelHandler plaintext() {
        return plaintext.newHandler(grpc);
      }

      @Override
      protected byte @Nullable [] refusal() {
        return required ? REFUSAL : null;
      }
    };
  }

  /** Empty settings, and a GOAWAY whose words gRPC shows to the caller (RFC 9113, 6.8). */
  private static byte[] refused() {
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

  @Override
  public void close() {
    tls.close();
    plaintext.close();
  }
}
