package dev.ordinal.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Computes the server's side of one TLS handshake, from bytes to bytes. Netty's handler would leave
 * the key exchange and the signatures of BoringSSL on the event loop, because they are no delegated
 * tasks. For one thread at a time.
 */
final class HandshakeEngine {
  private static final int HEADER_BYTES = 5;
  private static final int LENGTH_OFFSET = 3;

  /** Both engines refuse to work with less space than the largest record takes. */
  private static final int RECORD_BYTES_MAX = 18 << 10;

  private final SslContext context;

  /** Null before the first step, so that a handshake in the queue holds no native memory. */
  private @Nullable SSLEngine engine;

  /**
   * The result of one step.
   *
   * @param taken how many of the received bytes it has used
   * @param answer for the caller; after a failure, the alert
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Step(int taken, byte[] answer, State state) {}

  /** Where the handshake stands after a step. */
  sealed interface State {}

  record NeedsMore() implements State {}

  record Completed(SSLEngine engine) implements State {}

  record Failed(Exception cause) implements State {}

  HandshakeEngine(SslContext context) {
    this.context = context;
  }

  /** The length of the whole records that {@code received} begins with, as input for one step. */
  static int wholeRecordBytes(ByteBuf received) {
    int bytes = 0;
    while (bytes < RECORD_BYTES_MAX && received.readableBytes() - bytes >= HEADER_BYTES) {
      int length = received.getUnsignedShort(received.readerIndex() + bytes + LENGTH_OFFSET);
      if (received.readableBytes() - bytes < HEADER_BYTES + length) {
        break;
      }
      bytes += HEADER_BYTES + length;
    }
    return bytes;
  }

  /**
   * Goes as far as these whole records allow. It takes none that follows the handshake.
   *
   * @param check gets the completed session. If it throws, the handshake fails: BoringSSL leaves
   *     the parsing of a certificate to its first use
   */
  Step advance(byte[] records, Consumer<SSLSession> check) {
    ByteBuffer received = ByteBuffer.wrap(records);
    ByteBuffer scratch = ByteBuffer.allocate(RECORD_BYTES_MAX);
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    State state;
    try {
      state = run(begun(), received, scratch, answer);
      if (state instanceof Completed(SSLEngine completed)) {
        check.accept(completed.getSession());
      }
    } catch (SSLException | RuntimeException e) {
      state = new Failed(e);
      addAlert(scratch, answer);
    }
    return new Step(received.position(), answer.toByteArray(), state);
  }

  private SSLEngine begun() throws SSLException {
    if (engine == null) {
      engine = context.newEngine(Buffers.ALL);
      engine.beginHandshake();
    }
    return engine;
  }

  private static State run(
      SSLEngine engine, ByteBuffer received, ByteBuffer scratch, ByteArrayOutputStream answer)
      throws SSLException {
    while (true) {
      HandshakeStatus status = engine.getHandshakeStatus();
      if (status == HandshakeStatus.NOT_HANDSHAKING) {
        return new Completed(engine);
      } else if (status == HandshakeStatus.NEED_TASK) {
        Objects.requireNonNull(engine.getDelegatedTask()).run();
      } else if (status == HandshakeStatus.NEED_WRAP) {
        requireOpen(wrap(engine, scratch, answer));
      } else if (!unwrap(engine, received, scratch)) {
        return new NeedsMore();
      }
    }
  }

  private static SSLEngineResult wrap(
      SSLEngine engine, ByteBuffer scratch, ByteArrayOutputStream answer) throws SSLException {
    SSLEngineResult result = engine.wrap(ByteBuffer.allocate(0), scratch.clear());
    answer.write(scratch.array(), scratch.arrayOffset(), scratch.position());
    return result;
  }

  /** Returns false if the engine needs a record that has not arrived. */
  private static boolean unwrap(SSLEngine engine, ByteBuffer received, ByteBuffer scratch)
      throws SSLException {
    // BoringSSL may notice the end of the handshake only now, and would go on to decrypt data.
    requireOpen(engine.unwrap(ByteBuffer.allocate(0), scratch.clear()));
    if (engine.getHandshakeStatus() != HandshakeStatus.NEED_UNWRAP) {
      return true;
    }
    if (!received.hasRemaining()) {
      return false;
    }
    int start = received.position();
    int bytes = HEADER_BYTES + received.getChar(start + LENGTH_OFFSET);
    SSLEngineResult result = engine.unwrap(received.slice(start, bytes), scratch.clear());
    requireOpen(result);
    if (result.bytesProduced() > 0
        || (result.bytesConsumed() < bytes
            && result.getHandshakeStatus() == HandshakeStatus.NEED_UNWRAP)) {
      throw new SSLHandshakeException("the caller sent a record that is no part of a handshake");
    }
    received.position(start + bytes);
    return true;
  }

  private static void requireOpen(SSLEngineResult result) throws SSLException {
    if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
      throw new SSLHandshakeException("the caller ended the handshake");
    }
    if (result.getStatus() == SSLEngineResult.Status.BUFFER_OVERFLOW) {
      throw new SSLHandshakeException("a record of the handshake is too large");
    }
  }

  private void addAlert(ByteBuffer scratch, ByteArrayOutputStream answer) {
    try {
      if (engine != null) {
        var _ = wrap(engine, scratch, answer);
      }
    } catch (SSLException none) {
      // The caller only sees the connection end.
    }
  }

  /** Frees the native memory of a handshake that no connection has taken over. */
  void discard() {
    ReferenceCountUtil.release(engine);
    engine = null;
  }
}
