package dev.ordinal.client;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.KeepAliveReply;
import dev.ordinal.proto.store.v1.KeepAliveRequest;
import dev.ordinal.proto.store.v1.LeaseGrantReply;
import dev.ordinal.proto.store.v1.LeaseGrantRequest;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseRevokeReply;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import dev.ordinal.proto.store.v1.OpenSessionReply;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.PlaceCall;
import dev.ordinal.proto.store.v1.PlaceFrame;
import dev.ordinal.proto.store.v1.PlaceReply;
import dev.ordinal.proto.store.v1.PlacerGrpc;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StatusReply;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import dev.ordinal.proto.store.v1.Transaction;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** A replica for the conformance cases of work in the background. Its functions answer. */
final class Stage implements AutoCloseable {
  /** The reason for which a request gets no answer. */
  static final String HUNG = "HUNG";

  /** The reason for which a renewal is answered, and has found {@link #ended} gone. */
  static final String ENDED = "ENDED";

  private static final Map<String, String> OUTCOMES =
      Map.of(
          "", "outcome { committed { order: 7 groups { alternative: 0 } } }",
          "NOT_LEADER", "not_accepted { reason: NOT_LEADER }");

  private static final Map<String, Status> ERRORS =
      Map.of(
          "DENIED", Status.PERMISSION_DENIED,
          "BAD_TOKEN", Status.UNAUTHENTICATED,
          "OVERLOADED", Status.RESOURCE_EXHAUSTED);

  /** That of the state that subscribers get. */
  volatile long order = 1;

  volatile long ended;
  volatile Supplier<String> onStatus = () -> "";
  volatile Supplier<List<String>> onRead = List::of;

  /** Both return the reason of a failure, or nothing. A placement has an empty transaction. */
  volatile Function<Transaction, String> onWrite = _ -> "";

  volatile Function<List<Long>, String> onKeepAlive = _ -> "";

  volatile LongConsumer onGrant = _ -> {};

  /** Revocations get no answer. */
  final List<Long> revoked = new CopyOnWriteArrayList<>();

  private final Server server;
  private final String address;

  Stage() throws IOException {
    this.server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .addService(new Store())
            .addService(new Leases())
            .addService(new Placements())
            .build()
            .start();
    this.address = "127.0.0.1:" + server.getPort();
  }

  String address() {
    return address;
  }

  void stop() {
    server.shutdownNow();
  }

  @Override
  public void close() {
    stop();
  }

  private static <M extends Message> M parse(String text, Class<M> type) {
    try {
      return TextFormat.parse(text, type);
    } catch (TextFormat.ParseException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static <M> void answer(StreamObserver<M> replies, M reply) {
    replies.onNext(reply);
    replies.onCompleted();
  }

  private static <M> void send(StreamObserver<M> replies, M reply, String reason) {
    if (reason.isEmpty()) {
      replies.onNext(reply);
    } else if (!reason.equals(HUNG)) {
      replies.onError(ERRORS.getOrDefault(reason, Status.UNAVAILABLE).asRuntimeException());
    }
  }

  private static <Q> StreamObserver<Q> serving(StreamObserver<?> replies, Consumer<Q> serve) {
    return new StreamObserver<>() {
      @Override
      public void onNext(Q request) {
        serve.accept(request);
      }

      @Override
      public void onError(Throwable error) {}

      @Override
      public void onCompleted() {
        replies.onCompleted();
      }
    };
  }

  private final class Store extends StoreGrpc.StoreImplBase {
    @Override
    public void status(StatusRequest request, StreamObserver<StatusReply> replies) {
      answer(replies, parse(onStatus.get(), StatusReply.class));
    }

    @Override
    public void openSession(OpenSessionRequest request, StreamObserver<OpenSessionReply> replies) {
      answer(replies, parse("session: 1", OpenSessionReply.class));
    }

    @Override
    public void read(ReadRequest request, StreamObserver<ReadReply> replies) {
      StringBuilder reply = new StringBuilder("order: 9");
      onRead.get().forEach(row -> reply.append(" rows { ").append(row).append(" }"));
      answer(replies, parse(reply.toString(), ReadReply.class));
    }

    @Override
    public void subscribe(SubscribeRequest request, StreamObserver<SubscribeReply> replies) {
      String kind = request.getInitialState() ? "state { last: true" : "progress {";
      replies.onNext(parse(kind + " order: " + order + " }", SubscribeReply.class));
    }

    @Override
    public StreamObserver<CommitFrame> commitStream(StreamObserver<CommitReplyFrame> replies) {
      replies.onNext(parse("credit: 1000", CommitReplyFrame.class));
      return serving(
          replies, frame -> frame.getTransactionsList().forEach(each -> commit(each, replies)));
    }

    private void commit(TaggedTransaction tagged, StreamObserver<CommitReplyFrame> replies) {
      String reason = onWrite.apply(tagged.getTransaction());
      if (!reason.equals(HUNG)) {
        String outcome =
            OUTCOMES.getOrDefault(
                reason,
                "outcome { refused { current_order: 1 groups { refusal { kind: %s key: 'k' } } } }"
                    .formatted(reason));
        String frame = "credit: 1 outcomes { tag: " + tagged.getTag() + " " + outcome + " }";
        replies.onNext(parse(frame, CommitReplyFrame.class));
      }
    }
  }

  private final class Leases extends LeaseGrpc.LeaseImplBase {
    @Override
    public void grant(LeaseGrantRequest request, StreamObserver<LeaseGrantReply> replies) {
      onGrant.accept(request.getLease());
      answer(replies, LeaseGrantReply.getDefaultInstance());
    }

    @Override
    public void revoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeReply> replies) {
      revoked.add(request.getLease());
    }

    @Override
    public StreamObserver<KeepAliveRequest> keepAlive(StreamObserver<KeepAliveReply> replies) {
      return serving(
          replies,
          request -> {
            String reason = onKeepAlive.apply(request.getLeasesList());
            if (reason.equals(ENDED)) {
              replies.onNext(KeepAliveReply.newBuilder().addEndedLeases(ended).build());
            } else {
              send(replies, KeepAliveReply.getDefaultInstance(), reason);
            }
          });
    }
  }

  private final class Placements extends PlacerGrpc.PlacerImplBase {
    @Override
    public StreamObserver<PlaceFrame> place(StreamObserver<PlaceReply> replies) {
      replies.onNext(PlaceReply.getDefaultInstance());
      return serving(
          replies,
          frame -> {
            for (PlaceCall call : frame.getCallsList()) {
              String answer = "id: %s status: PLACED order: 8".formatted(call.getId());
              PlaceReply placed =
                  parse(
                      "answers { %s placements { key: 'k' pools: 'node/1' } }".formatted(answer),
                      PlaceReply.class);
              send(replies, placed, onWrite.apply(Transaction.getDefaultInstance()));
            }
          });
    }
  }
}
