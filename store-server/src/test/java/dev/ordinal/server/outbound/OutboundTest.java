package dev.ordinal.server.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.Row;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.Listener;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What gRPC does with answers that nobody reads, over real connections. */
class OutboundTest {
  private static final int MIB = 1 << 20;
  private static final int WINDOW_BYTES = 65_535;

  /** The history of a request whose call uses {@link CallFlow#disconnectIfUnread}. */
  private static final long DISCONNECTS = 1;

  private final EventLoops loops = new EventLoops("test", 1);
  private final Outbound outbound = new Outbound(loops.timer(), Duration.ofMillis(100));
  private Listener door;
  private ManagedChannel channel;

  @BeforeEach
  void open() {
    door =
        Listener.open(
            new Listener.Offer(
                Listener.Callers.CLIENTS,
                HostPort.parse("127.0.0.1:0"),
                Encryption.NONE,
                List.of(new Mebibytes().bindService()),
                outbound::guard,
                MIB),
            loops);
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", door.address().port())
            .usePlaintext()
            .flowControlWindow(WINDOW_BYTES)
            .build();
  }

  @AfterEach
  void close() {
    channel.shutdownNow();
    door.close();
    outbound.close();
    loops.close();
  }

  /** Answers every read with one mebibyte, at once, whoever reads. */
  private static final class Mebibytes extends StoreGrpc.StoreImplBase {
    @Override
    public void read(ReadRequest request, StreamObserver<ReadReply> reply) {
      if (request.getHistory() == DISCONNECTS) {
        CallFlow.current().disconnectIfUnread();
      }
      reply.onNext(
          ReadReply.newBuilder()
              .addRows(Row.newBuilder().setValue(ByteString.copyFrom(new byte[MIB])))
              .build());
      reply.onCompleted();
    }
  }

  /** A call that does not read its answer, until it is asked to. */
  private final class Asked extends ClientCall.Listener<ReadReply> {
    private final CompletableFuture<Status> end = new CompletableFuture<>();
    private final ClientCall<ReadRequest, ReadReply> call =
        channel.newCall(StoreGrpc.getReadMethod(), CallOptions.DEFAULT);

    Asked() {
      this(ReadRequest.getDefaultInstance());
    }

    Asked(ReadRequest request) {
      call.start(this, new Metadata());
      call.sendMessage(request);
      call.halfClose();
    }

    Status read() {
      call.request(2);
      return end.orTimeout(1, TimeUnit.MINUTES).join();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      end.complete(status);
    }
  }

  @Test
  void whatIsReadIsCountedNoMore() {
    assertThat(new Asked().read().isOk()).isTrue();
    await().until(() -> outbound.bytes() == 0);
  }

  @Test
  void unreadAnswersStayUntilOthersWaitForTheirRoom() {
    Asked unread = new Asked();
    await().until(() -> outbound.bytes() > MIB);
    assertThat(new Asked().read().isOk()).isTrue();
    assertThat(outbound.cancelledCalls()).isZero();

    // Together they are more than a connection may leave lying.
    List<Asked> many = Stream.generate(Asked::new).limit(12).toList();
    await().until(() -> outbound.cancelledCalls() > 0);
    assertThat(unread.read().isOk()).isFalse();
    assertThat(many.getLast().read().isOk()).isTrue();
  }

  @Test
  void aCallThatMustNotBeResetEndsAsUnavailable() {
    ReadRequest request = ReadRequest.newBuilder().setHistory(DISCONNECTS).build();
    List<Asked> many = Stream.generate(() -> new Asked(request)).limit(12).toList();
    await().until(() -> outbound.cancelledCalls() > 0);

    assertThat(many.getFirst().read().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    await().until(() -> outbound.bytes() == 0);
  }
}
