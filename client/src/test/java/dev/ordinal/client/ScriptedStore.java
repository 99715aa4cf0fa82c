package dev.ordinal.client;

import dev.ordinal.proto.store.v1.CloseSessionReply;
import dev.ordinal.proto.store.v1.CloseSessionRequest;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitReply;
import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.Committed;
import dev.ordinal.proto.store.v1.Heartbeat;
import dev.ordinal.proto.store.v1.LeaderHint;
import dev.ordinal.proto.store.v1.Member;
import dev.ordinal.proto.store.v1.OpenSessionReply;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.OutcomeUnknown;
import dev.ordinal.proto.store.v1.QueryOutcomeReply;
import dev.ordinal.proto.store.v1.QueryOutcomeRequest;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StatusReply;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.proto.store.v1.TaggedOutcome;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One replica's door on loopback, in front of a {@link ModelJournal} that several doors may share.
 * It does what its {@link Script} says with each transaction, and is honest about the rest.
 */
public final class ScriptedStore extends StoreGrpc.StoreImplBase implements AutoCloseable {

  private final ModelJournal journal;
  private final ScriptedLeases leases;
  private final Server server;
  private final String address;
  private final List<CommitFrame> frames = new CopyOnWriteArrayList<>();
  private final List<ReadRequest> reads = new CopyOnWriteArrayList<>();
  private final List<SubscribeRequest> subscriptions = new CopyOnWriteArrayList<>();
  private final List<StreamObserver<SubscribeReply>> subscribers = new CopyOnWriteArrayList<>();
  private final Queue<StatusRuntimeException> frameRefusals = new ConcurrentLinkedQueue<>();
  private final ScheduledExecutorService heartbeats = Executors.newSingleThreadScheduledExecutor();
  private volatile Script script = Script.answerAll();
  private volatile int creditAtStart = 1_000;
  private volatile List<String> members = List.of();
  private volatile boolean denying;
  private volatile Function<ReadRequest, ReadReply> reader;

  public ScriptedStore(ModelJournal journal) {
    this.journal = journal;
    this.reader = journal::read;
    this.leases = new ScriptedLeases(journal);
    try {
      this.server =
          NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
              .maxInboundMessageSize(8 << 20)
              .addService(this)
              .addService(leases)
              .build()
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.address = "127.0.0.1:" + server.getPort();
    SubscribeReply heartbeat =
        SubscribeReply.newBuilder().setHeartbeat(Heartbeat.getDefaultInstance()).build();
    var _ = heartbeats.scheduleWithFixedDelay(() -> publish(heartbeat), 1, 1, TimeUnit.SECONDS);
  }

  /** Its subscribers get only what is published from now on. */
  void stopHeartbeats() {
    heartbeats.shutdownNow();
  }

  public String address() {
    return address;
  }

  public ScriptedLeases leases() {
    return leases;
  }

  void follow(Script next) {
    script = next;
  }

  /** Answers reads by {@code next}; what it throws is the answer too. */
  public void readBy(Function<ReadRequest, ReadReply> next) {
    reader = next;
  }

  /**
   * Runs {@code task} in a callback on the client's own thread. The answer waits for the callback:
   * one that is chained on a future that has ended runs at once, on the thread that chains it.
   */
  public <T> CompletableFuture<T> callback(OrdinalClient client, Supplier<T> task) {
    CompletableFuture<Void> chained = new CompletableFuture<>();
    follow(
        Script.first((journal, transaction, answers) -> {
          chained.join();
          return Script.answer().act(journal, transaction, answers);
        }));
    CompletableFuture<T> result =
        client
            .commitAsync(Transaction.blind().put(Key.of("callback"), Value.of("")).build())
            .thenApply(committed -> task.get());
    chained.complete(null);
    return result;
  }

  /** Ends the stream that brings the next frame, and does not take that frame. */
  void refuseNextFrame(StatusRuntimeException why) {
    frameRefusals.add(why);
  }

  void grantAtStart(int credit) {
    creditAtStart = credit;
  }

  List<CommitFrame> frames() {
    return frames;
  }

  List<TaggedTransaction> received() {
    return frames.stream().flatMap(frame -> frame.getTransactionsList().stream()).toList();
  }

  public List<ReadRequest> reads() {
    return reads;
  }

  public List<SubscribeRequest> subscriptions() {
    return subscriptions;
  }

  /** Sends to whoever subscribes. */
  public synchronized void publish(SubscribeReply reply) {
    subscribers.forEach(subscriber -> subscriber.onNext(reply));
  }

  /** Ends all subscriptions as a lost connection would. */
  public void dropSubscribers() {
    dropSubscribers(Status.UNAVAILABLE.asRuntimeException());
  }

  synchronized void dropSubscribers(StatusRuntimeException why) {
    List<StreamObserver<SubscribeReply>> dropped = List.copyOf(subscribers);
    subscribers.clear();
    dropped.forEach(subscriber -> subscriber.onError(why));
  }

  /** The members as this replica tells them; none at first. */
  void tellMembers(List<String> addresses) {
    members = addresses;
  }

  /** Denies all subscriptions from now on. */
  void denySubscriptions() {
    denying = true;
  }

  @Override
  public void commit(CommitRequest request, StreamObserver<CommitReply> replies) {
    TaggedTransaction tagged =
        TaggedTransaction.newBuilder().setTransaction(request.getTransaction()).build();
    frames.add(CommitFrame.newBuilder().addTransactions(tagged).build());
    List<TaggedOutcome> outcomes = new ArrayList<>();
    Script.Step step = script.next(this, tagged);
    step.act(journal, tagged, outcomes);
    if (outcomes.isEmpty()) {
      replies.onError(Status.UNAVAILABLE.withDescription("reply lost").asRuntimeException());
    } else if (outcomes.get(0).hasOutcome()) {
      replies.onNext(
          CommitReply.newBuilder()
              .setCommitted(outcomes.get(0).getOutcome().getCommitted())
              .build());
      replies.onCompleted();
    } else {
      replies.onError(
          StatusDetails.error(
              Status.Code.FAILED_PRECONDITION, OutcomeUnknown.getDefaultInstance()));
    }
  }

  @Override
  public StreamObserver<CommitFrame> commitStream(StreamObserver<CommitReplyFrame> replies) {
    replies.onNext(CommitReplyFrame.newBuilder().setCredit(creditAtStart).build());
    return new StreamObserver<>() {
      @Override
      public void onNext(CommitFrame frame) {
        frames.add(frame);
        StatusRuntimeException refusal = frameRefusals.poll();
        if (refusal != null) {
          replies.onError(refusal);
          return;
        }
        List<TaggedOutcome> outcomes = new ArrayList<>();
        for (TaggedTransaction tagged : frame.getTransactionsList()) {
          if (!script.next(ScriptedStore.this, tagged).act(journal, tagged, outcomes)) {
            replies.onError(Status.UNAVAILABLE.withDescription("dropped").asRuntimeException());
            return;
          }
        }
        if (!outcomes.isEmpty()) {
          CommitReplyFrame.Builder reply = CommitReplyFrame.newBuilder();
          outcomes.forEach(outcome -> add(outcome, frame.getRunsRead(), reply));
          replies.onNext(reply.setCredit(frame.getTransactionsCount()).build());
        }
      }

      @Override
      public void onError(Throwable error) {}

      @Override
      public void onCompleted() {
        replies.onCompleted();
      }
    };
  }

  private static void add(TaggedOutcome outcome, boolean runsRead, CommitReplyFrame.Builder reply) {
    Committed committed = outcome.getOutcome().getCommitted();
    if (runsRead && committed.getGroupsCount() == 1) {
      reply
          .addRunsBuilder()
          .setFirstTag(outcome.getTag())
          .setFirstOrder(committed.getOrder())
          .setCount(1);
    } else {
      reply.addOutcomes(outcome);
    }
  }

  @Override
  public void read(ReadRequest request, StreamObserver<ReadReply> replies) {
    reads.add(request);
    ReadReply reply;
    try {
      reply = reader.apply(request);
    } catch (StatusRuntimeException e) {
      replies.onError(e);
      return;
    }
    replies.onNext(reply);
    replies.onCompleted();
  }

  @Override
  public void openSession(OpenSessionRequest request, StreamObserver<OpenSessionReply> replies) {
    long session = journal.openSession(request.getSession().getNonce());
    replies.onNext(OpenSessionReply.newBuilder().setSession(session).build());
    replies.onCompleted();
  }

  @Override
  public void closeSession(CloseSessionRequest request, StreamObserver<CloseSessionReply> replies) {
    journal.closeSession(request.getSession());
    replies.onNext(CloseSessionReply.getDefaultInstance());
    replies.onCompleted();
  }

  @Override
  public void queryOutcome(QueryOutcomeRequest request, StreamObserver<QueryOutcomeReply> replies) {
    QueryOutcomeReply.Builder reply = QueryOutcomeReply.newBuilder();
    journal.recorded(request.getSession(), request.getSequence()).ifPresent(reply::setOutcome);
    replies.onNext(reply.build());
    replies.onCompleted();
  }

  @Override
  public void subscribe(SubscribeRequest request, StreamObserver<SubscribeReply> replies) {
    ((ServerCallStreamObserver<SubscribeReply>) replies)
        .setOnCancelHandler(() -> subscribers.remove(replies));
    if (denying) {
      replies.onError(Status.PERMISSION_DENIED.asRuntimeException());
    } else {
      subscribers.add(replies);
    }
    subscriptions.add(request);
  }

  @Override
  public void status(StatusRequest request, StreamObserver<StatusReply> replies) {
    replies.onNext(
        StatusReply.newBuilder()
            .setNode(1)
            .setRole(StatusReply.Role.LEADER)
            .setLeader(LeaderHint.newBuilder().setAddress(address()))
            .setCurrentOrder(journal.lastOrder())
            .addAllMembers(
                members.stream()
                    .map(address -> Member.newBuilder().setAddress(address).build())
                    .toList())
            .build());
    replies.onCompleted();
  }

  @Override
  public void close() {
    stopHeartbeats();
    server.shutdownNow();
  }
}
