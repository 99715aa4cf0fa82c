package dev.ordinal.manager.channel;

import com.google.common.primitives.Ints;
import dev.ordinal.manager.model.EcsException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channels of one connection. Only one side of a connection opens channels, and the other
 * serves them. No method blocks.
 */
public final class ChannelMultiplexer {
  /** The longest frame that either side sends. */
  public static final int FRAME_BYTES_MAX =
      ChannelFrame.HEADER_BYTES + MessageChannel.MESSAGE_BYTES_MAX;

  private static final Logger LOG = LoggerFactory.getLogger(ChannelMultiplexer.class);

  private final Consumer<byte[]> wire;
  private final int channelsMax;
  private final Acceptor acceptor;
  private final Map<Integer, MessageChannel> channels = new HashMap<>();
  private int lastId;

  /** Why the connection has ended; null: it has not. */
  private @Nullable String loss;

  /** Serves a channel that the other side has opened, like a {@link ChannelService}. */
  public interface Acceptor {
    /** {@code request} is a {@link ChannelRequest}. */
    void serve(byte[] request, MessageChannel channel) throws IOException, InterruptedException;
  }

  /**
   * For the side that serves.
   *
   * @param wire sends a frame, without blocking
   */
  public ChannelMultiplexer(Consumer<byte[]> wire, int channelsMax, Acceptor acceptor) {
    this.wire = wire;
    this.channelsMax = channelsMax;
    this.acceptor = acceptor;
  }

  /** For the side that opens. */
  public ChannelMultiplexer(Consumer<byte[]> wire, int channelsMax) {
    this(wire, channelsMax, (_, channel) -> channel.fail("This side serves no channels."));
  }

  /**
   * Opens a channel. If the other side refuses it, the channel fails.
   *
   * @throws ChannelException if the connection has ended or has too many channels
   */
  public MessageChannel open(byte[] request) throws ChannelException {
    if (request.length > MessageChannel.MESSAGE_BYTES_MAX) {
      throw new ChannelException(
          "A request has up to %d bytes, not %d."
              .formatted(MessageChannel.MESSAGE_BYTES_MAX, request.length));
    }
    synchronized (this) {
      MessageChannel channel = add(++lastId);
      wire.accept(ChannelFrame.OPEN.encode(lastId, request));
      return channel;
    }
  }

  private synchronized MessageChannel add(int id) throws ChannelException {
    if (loss != null) {
      throw new ChannelException(loss);
    } else if (channels.size() >= channelsMax || channels.containsKey(id)) {
      throw new ChannelException(
          "The limit of %d channels (logs and shells) on one connection is reached. Close one."
              .formatted(channelsMax));
    }
    MessageChannel channel = new MessageChannel(id, wire);
    channels.put(id, channel);
    channel.onClosed(() -> remove(id));
    return channel;
  }

  private synchronized void remove(int id) {
    channels.remove(id);
  }

  private synchronized Optional<MessageChannel> find(int id) {
    return Optional.ofNullable(channels.get(id));
  }

  /** The number of open channels. */
  public synchronized int size() {
    return channels.size();
  }

  /** Takes a frame from the connection. Frames of closed channels and unknown types are dropped. */
  public void received(byte[] frame) {
    if (frame.length < ChannelFrame.HEADER_BYTES) {
      return;
    }
    int id = ByteBuffer.wrap(frame).getInt(1);
    byte[] payload = Arrays.copyOfRange(frame, ChannelFrame.HEADER_BYTES, frame.length);
    ChannelFrame.of(frame[0]).ifPresent(type -> handle(type, id, payload));
  }

  private void handle(ChannelFrame type, int id, byte[] payload) {
    Optional<MessageChannel> channel = find(id);
    switch (type) {
      case OPEN -> accept(id, payload);
      case DATA -> channel.ifPresent(open -> open.deliver(payload));
      case CREDIT ->
          channel
              .filter(_ -> payload.length == Integer.BYTES)
              .ifPresent(open -> open.credit(Ints.fromByteArray(payload)));
      case FINISH -> channel.ifPresent(MessageChannel::peerFinished);
      case CLOSE ->
          channel.ifPresent(open -> open.end(new String(payload, StandardCharsets.UTF_8), false));
    }
  }

  private void accept(int id, byte[] request) {
    try {
      MessageChannel channel = add(id);
      Thread.ofVirtual().name("channel").start(() -> serve(request, channel));
    } catch (ChannelException refused) {
      byte[] reason = String.valueOf(refused.getMessage()).getBytes(StandardCharsets.UTF_8);
      wire.accept(ChannelFrame.CLOSE.encode(id, reason));
    }
  }

  private void serve(byte[] request, MessageChannel channel) {
    try {
      acceptor.serve(request, channel);
    } catch (IOException | EcsException refusal) {
      channel.fail(String.valueOf(refusal.getMessage()));
    } catch (InterruptedException ended) {
      channel.fail("The other end is shutting down.");
    } catch (RuntimeException fault) {
      LOG.atError().setCause(fault).log("a channel failed");
      channel.fail("The channel failed: " + fault);
    } finally {
      channel.close();
    }
  }

  void lostManager(String url) {
    lost("The connection to the manager at " + url + " is lost.");
  }

  /** The connection has ended: all channels fail with {@code reason}. */
  public void lost(String reason) {
    List<MessageChannel> open;
    synchronized (this) {
      loss = reason;
      open = List.copyOf(channels.values());
    }
    open.forEach(channel -> channel.lose(reason));
  }
}
