package dev.ordinal.manager.channel;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A websocket to a manager that carries one channel, and ends with it. */
public final class ChannelSocket implements WebSocket.Listener {
  /** Where callers connect. */
  public static final String PATH = "/channels";

  /** The parameter with the {@link ChannelRequest#digest} of the request that follows. */
  public static final String DIGEST = "request";

  /** The header with the URL-encoded reason of a refusal; websocket clients may hide the body. */
  public static final String REFUSAL = "x-ordinal-refusal";

  static final int CONNECT_SECONDS = 10;

  /** A manager pings every 30 s. */
  static final int SILENCE_SECONDS = 90;

  private final String manager;
  private final SocketSender sender = new SocketSender();
  private final ChannelMultiplexer channels = new ChannelMultiplexer(sender::binary, 1);
  private final FrameAssembler frames = new FrameAssembler(channels);
  private final CountDownLatch ended = new CountDownLatch(1);
  private final AtomicBoolean wasHeard = new AtomicBoolean(true);

  private ChannelSocket(String manager) {
    this.manager = manager;
  }

  /**
   * Connects to {@code uri}, an address with the scheme http or https, and opens a channel.
   *
   * @throws ChannelException if the manager refuses
   * @throws IOException if it cannot be reached
   */
  public static MessageChannel open(WebSocket.Builder builder, URI uri, byte[] request)
      throws IOException, InterruptedException {
    ChannelSocket socket = new ChannelSocket(uri.getScheme() + "://" + uri.getRawAuthority());
    MessageChannel channel = socket.channels.open(request);
    URI upgraded = URI.create(uri.toString().replaceFirst("^http", "ws"));
    CompletableFuture<WebSocket> connected =
        builder.connectTimeout(Duration.ofSeconds(CONNECT_SECONDS)).buildAsync(upgraded, socket);
    channel.onClosed(socket.sender::close);
    try {
      WebSocket _ = connected.get();
      return channel;
    } catch (InterruptedException e) {
      channel.close();
      throw e;
    } catch (ExecutionException failed) {
      throw socket.explain(Objects.requireNonNullElse(failed.getCause(), failed));
    }
  }

  private IOException explain(Throwable cause) {
    if (!(cause instanceof WebSocketHandshakeException refused)) {
      String detail = cause.getMessage() == null ? "" : " (" + cause.getMessage() + ")";
      return new IOException("no manager answers at " + manager + detail, cause);
    }
    Optional<String> reason = refused.getResponse().headers().firstValue(REFUSAL);
    return reason.isPresent()
        ? new ChannelException(URLDecoder.decode(reason.get(), StandardCharsets.UTF_8))
        : new IOException(
            "%s answers with status %d: it is no manager"
                .formatted(manager, refused.getResponse().statusCode()));
  }

  @Override
  public void onOpen(WebSocket socket) {
    sender.open(socket);
    socket.request(Long.MAX_VALUE); // Credits bound what arrives.
    Thread.ofVirtual().name("channel watch").start(() -> watch(socket));
  }

  private void watch(WebSocket socket) {
    boolean isOver = false;
    while (!isOver && wasHeard.getAndSet(false)) {
      isOver = Uninterruptibles.awaitUninterruptibly(ended, SILENCE_SECONDS, TimeUnit.SECONDS);
    }
    socket.abort();
    channels.lostManager(manager);
  }

  @Override
  public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer part, boolean last) {
    wasHeard.set(true);
    frames.add(part, last);
    return null;
  }

  @Override
  public @Nullable CompletionStage<?> onPing(WebSocket socket, ByteBuffer message) {
    wasHeard.set(true);
    return null;
  }

  @Override
  public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
    ended.countDown();
    return null;
  }

  @Override
  public void onError(WebSocket socket, Throwable failure) {
    ended.countDown();
  }
}
