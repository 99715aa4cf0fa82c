package dev.ordinal.client.internal.admin;

import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.Internals;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.call.ClientSettings;
import dev.ordinal.client.internal.call.MemberWatch;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.call.RpcStatus;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.proto.backup.v1.BackupGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.KnownLength;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The calls of the service {@code ordinal.backup.v1.Backup}, with a client's TLS, token and
 * failover. They are for programs that make backups. Requests and replies are encoded messages,
 * because a backup stores them as they are. Thread-safe.
 */
public final class BackupCalls implements AutoCloseable {
  /** How many parts of a base are received ahead of their reader. */
  private static final int PARTS_AHEAD = 4;

  /** Each batch of changes may be one transaction of many MiB. */
  private static final int BATCHES_AHEAD = 1;

  private static final int REPLY_BYTES_MAX = 48 << 20;

  private final ClientLoop loop = new ClientLoop();
  private final Replicas replicas;
  private final Calls calls;

  /** Uses the addresses, the read timeout, the TLS files and the token of {@code builder}. */
  public BackupCalls(ClientBuilder builder) {
    ClientSettings settings = Internals.settings(builder);
    int reader = ThreadLocalRandom.current().nextInt(settings.addresses().size());
    this.replicas = new Replicas(loop, settings, reader);
    this.calls = new Calls(loop, replicas, settings.readTimeout());
    new MemberWatch(loop, replicas, calls).start();
  }

  /**
   * Calls {@code Track} on the leader.
   *
   * @throws OrdinalException if it is refused, or no leader answers in time
   */
  public byte[] track(byte[] request) {
    return calls.ask(encoded(BackupGrpc.getTrackMethod()), request, Calls.Route.LEADER);
  }

  /** Calls {@code Base} on one replica. */
  public Replies base(byte[] request) {
    return open(BackupGrpc.getBaseMethod(), request, PARTS_AHEAD);
  }

  /** Calls {@code Follow} on one replica. */
  public Replies follow(byte[] request) {
    return open(BackupGrpc.getFollowMethod(), request, BATCHES_AHEAD);
  }

  private Replies open(MethodDescriptor<?, ?> method, byte[] request, int ahead) {
    Replies replies = new Replies();
    loop.run(() -> replies.start(encoded(method), request, ahead));
    return replies;
  }

  private static MethodDescriptor<byte[], byte[]> encoded(MethodDescriptor<?, ?> method) {
    return method.toBuilder(new Bytes(), new Bytes()).build();
  }

  @Override
  public void close() {
    calls.close(Runnable::run);
    loop.run(replicas::closeWithLoop);
  }

  /**
   * The replies of one stream, for one reader. After it has failed, the next stream goes to another
   * replica.
   */
  public final class Replies implements AutoCloseable {
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private volatile String address = "";

    /** Confined to the event loop. */
    private @Nullable ClientCall<byte[], byte[]> call;

    /** Confined to the reader: taken from {@link #events}, and not yet returned. */
    private @Nullable Event arrived;

    private Replies() {}

    private void start(MethodDescriptor<byte[], byte[]> method, byte[] request, int ahead) {
      address = replicas.reader();
      CallOptions options = CallOptions.DEFAULT.withMaxInboundMessageSize(REPLY_BYTES_MAX);
      ClientCall<byte[], byte[]> started =
          replicas.channelAfterFailure(address).newCall(method, options);
      call = started;
      started.start(
          new ClientCall.Listener<>() {
            @Override
            public void onMessage(byte[] reply) {
              events.add(new Event(reply, null));
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
              events.add(new Event(null, status.isOk() ? null : new RpcStatus(status, trailers)));
            }
          },
          new Metadata());
      started.request(ahead);
      started.sendMessage(request);
      started.halfClose();
    }

    /** Waits at most {@code timeout} until {@link #next} can return without waiting. */
    public boolean await(Duration timeout) throws InterruptedException {
      if (arrived == null) {
        arrived = events.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
      }
      return arrived != null;
    }

    /**
     * The next reply; empty at the end of the stream.
     *
     * @throws OrdinalException if the stream fails, or is silent for {@code timeout}
     */
    public Optional<byte[]> next(Duration timeout) throws InterruptedException {
      Event event = await(timeout) ? arrived : null;
      arrived = null;
      if (event == null) {
        throw failOver(
            new OrdinalException(
                OrdinalException.Kind.TIMED_OUT,
                "%s sent nothing for %d s".formatted(address, timeout.toSeconds())));
      }
      RpcStatus failure = event.failure();
      if (failure != null) {
        throw failOver(failure.failure(address).cause());
      }
      loop.run(() -> Optional.ofNullable(call).ifPresent(open -> open.request(1)));
      return Optional.ofNullable(event.reply());
    }

    private OrdinalException failOver(OrdinalException failure) {
      loop.run(() -> replicas.readerFailed(address));
      return failure;
    }

    @Override
    public void close() {
      loop.run(() -> Optional.ofNullable(call).ifPresent(open -> open.cancel("closed", null)));
    }
  }

  /** A reply, a failure, or neither at the end of a stream. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Event(byte @Nullable [] reply, @Nullable RpcStatus failure) {}

  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] message) {
      return new ByteArrayInputStream(message);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        if (!(stream instanceof KnownLength)) {
          return stream.readAllBytes();
        }
        byte[] message = new byte[stream.available()];
        new DataInputStream(stream).readFully(message);
        return message;
      } catch (IOException e) {
        throw Status.INTERNAL.withCause(e).asRuntimeException();
      }
    }
  }
}
