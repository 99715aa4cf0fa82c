package dev.ordinal.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.OpenSessionReply;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** Answers commits or subscriptions with the replies of a case in client/conformance. */
final class ConformanceReplica extends StoreGrpc.StoreImplBase implements AutoCloseable {
  private static final String LOST = "LOST";

  /** What each reason of an error is on a stream of commits. */
  private static final Map<String, String> RESULTS =
      Map.of(
          "", "outcome { committed { order: 7 groups { alternative: 0 } } }",
          "CONFLICT", "outcome { refused { groups { refusal { kind: WRITE key: 'k' } } } }",
          "SESSION_UNKNOWN", "outcome { session_unknown {} }",
          "SEQUENCE_FORGOTTEN", "outcome { sequence_forgotten {} }",
          "UNDETERMINED", "undetermined {}",
          "NOT_LEADER", "not_accepted { reason: NOT_LEADER }",
          "OVERLOADED", "not_accepted { reason: OVERLOADED }",
          "STORE_FULL", "not_accepted { reason: OVERLOADED store_full: true }",
          "MALFORMED", "not_accepted { reason: INVALID }");

  private final Queue<String> script;
  private final Map<Long, Integer> sessionsByNonce = new ConcurrentHashMap<>();
  private final List<String> numbers = new CopyOnWriteArrayList<>();
  private final List<Transaction> transactions = new CopyOnWriteArrayList<>();
  private final Server server;

  ConformanceReplica(List<String> replies) {
    this.script = new ConcurrentLinkedQueue<>(replies);
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try {
      this.server = NettyServerBuilder.forAddress(anyPort).addService(this).build().start();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  /** The session, sequence and acknowledged sequence of each attempt. */
  List<String> numbers() {
    return numbers;
  }

  List<Transaction> transactions() {
    return transactions;
  }

  @Override
  public void read(ReadRequest request, StreamObserver<ReadReply> replies) {
    ReadReply all;
    try {
      all = parse(Files.readString(Path.of("conformance", "reads.txtpb")), ReadReply.class);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    Predicate<ByteString> isWanted = request.getKeysList()::contains;
    if (request.hasRange()) {
      KeyRange range =
          KeyRange.between(
              Key.of(request.getRange().getStart()), Key.of(request.getRange().getEnd()));
      isWanted = key -> range.contains(Key.of(key));
    }
    ReadReply.Builder reply = all.toBuilder().clearRows();
    for (var row : all.getRowsList()) {
      if (isWanted.test(row.getKey())) {
        reply.addRows(row);
      }
    }
    replies.onNext(reply.build());
    replies.onCompleted();
  }

  @Override
  public void status(StatusRequest request, StreamObserver<StatusReply> replies) {
    String status = "node: 1 role: LEADER leader { node: 1 address: '" + address() + "' }";
    replies.onNext(parse(status, StatusReply.class));
    replies.onCompleted();
  }

  @Override
  public void openSession(OpenSessionRequest request, StreamObserver<OpenSessionReply> replies) {
    int session =
        sessionsByNonce.computeIfAbsent(
            request.getSession().getNonce(), nonce -> sessionsByNonce.size() + 1);
    replies.onNext(OpenSessionReply.newBuilder().setSession(session).build());
    replies.onCompleted();
  }

  @Override
  public StreamObserver<CommitFrame> commitStream(StreamObserver<CommitReplyFrame> replies) {
    replies.onNext(CommitReplyFrame.newBuilder().setCredit(1_000).build());
    return new StreamObserver<>() {
      @Override
      public void onNext(CommitFrame frame) {
        frame.getTransactionsList().forEach(each -> answer(each, replies));
      }

      @Override
      public void onError(Throwable error) {}

      @Override
      public void onCompleted() {
        replies.onCompleted();
      }
    };
  }

  private void answer(TaggedTransaction tagged, StreamObserver<CommitReplyFrame> replies) {
    var sent = tagged.getTransaction();
    transactions.add(sent);
    numbers.add(sent.getSession() + "/" + sent.getSequence() + "/" + sent.getAcknowledgedThrough());
    String reason = Objects.requireNonNullElse(script.poll(), "");
    if (reason.equals(LOST)) {
      replies.onError(Status.UNAVAILABLE.asRuntimeException());
    } else {
      String outcome = "outcomes { tag: " + tagged.getTag() + " " + RESULTS.get(reason) + " }";
      replies.onNext(parse(outcome + " credit: 1", CommitReplyFrame.class));
    }
  }

  @Override
  public void subscribe(SubscribeRequest request, StreamObserver<SubscribeReply> replies) {
    for (String reply = script.poll(); reply != null; reply = script.poll()) {
      if (reply.equals(LOST)) {
        replies.onError(Status.UNAVAILABLE.asRuntimeException());
        return;
      }
      replies.onNext(parse(reply, SubscribeReply.class));
    }
  }

  private static <M extends Message> M parse(String text, Class<M> type) {
    try {
      return TextFormat.parse(text, type);
    } catch (TextFormat.ParseException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}
