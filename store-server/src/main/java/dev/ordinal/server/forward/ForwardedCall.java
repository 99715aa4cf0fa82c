package dev.ordinal.server.forward;

import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.proto.peer.v1.ForwardReply;
import dev.ordinal.proto.peer.v1.ForwardRequest;
import dev.ordinal.proto.peer.v1.ForwardedResult;
import dev.ordinal.proto.peer.v1.ForwardedWrite;
import dev.ordinal.proto.peer.v1.ForwardedWrites;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.net.NodesOnly;
import dev.ordinal.server.peer.ForwardingPort;
import dev.ordinal.server.replica.StoreReplica;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader's end of a {@link LeaderLink}. The follower's window bounds the unanswered writes.
 * Results arrive on any thread, and those that are ready together are sent in one message.
 */
final class ForwardedCall implements StreamObserver<ForwardRequest> {
  private final ForwardingPort port;
  private final StoreReplica replica;
  private final LeaderWrites leader;
  private final StreamObserver<ForwardReply> replies;
  private final String certificateName = NodesOnly.callerName();

  private final BooleanSupplier isGone = Context.current()::isCancelled;

  /** Sets the follower's connections apart from those of other replicas. */
  private final long connections = ThreadLocalRandom.current().nextLong();

  private @Nullable Hello hello;
  private List<ForwardedResult> unsent = new ArrayList<>();
  private int unanswered;
  private boolean ended;

  /** Ends {@link StoreReplica#expedite}, which lasts while writes are unanswered. */
  private Runnable relax = () -> {};

  ForwardedCall(
      ForwardingPort port,
      StoreReplica replica,
      LeaderWrites leader,
      StreamObserver<ForwardReply> replies) {
    this.port = port;
    this.replica = replica;
    this.leader = leader;
    this.replies = replies;
    ((ServerCallStreamObserver<ForwardReply>) replies).setOnCancelHandler(() -> {});
  }

  @Override
  public void onNext(ForwardRequest request) {
    if (!admit(request)) {
      return;
    }
    for (ForwardedWrites batch : request.getBatchesList()) {
      AuthorizedCall author = batch.hasCaller() ? ForwardingCodec.decode(batch.getCaller()) : null;
      leader.submit(
          author, batch.getWritesList().stream().map(write -> toWrite(author, write)).toList());
    }
  }

  /** Checks the sender for every request, because it may have been removed since the last one. */
  private synchronized boolean admit(ForwardRequest request) {
    if (ended) {
      return false;
    }
    Hello sender = hello == null ? request.getHello() : hello;
    String objection = port.objection(sender, certificateName);
    if (objection != null) {
      ended = true;
      replies.onError(Status.FAILED_PRECONDITION.withDescription(objection).asRuntimeException());
      return false;
    }
    if (hello == null) {
      hello = sender;
      replies.onNext(ForwardReply.getDefaultInstance());
    }
    int count = request.getBatchesList().stream().mapToInt(ForwardedWrites::getWritesCount).sum();
    if (unanswered == 0 && count > 0) {
      relax = replica.expedite(sender.getNode());
    }
    unanswered += count;
    return true;
  }

  private Write toWrite(@Nullable AuthorizedCall author, ForwardedWrite write) {
    long id = write.getId();
    long timeoutNanos =
        write.hasTimeoutMillis()
            ? TimeUnit.MILLISECONDS.toNanos(write.getTimeoutMillis())
            : Waiter.USUAL_TIMEOUT.toNanos();
    Sender sender = AuthorizedCall.sender(author, connections + write.getConnection());
    return new Write(
        Payload.wrap(write.getCommand().toByteArray()),
        write.getIsTransaction(),
        Waiter.of(sender, System.nanoTime(), timeoutNanos, isGone),
        result -> answer(ForwardingCodec.encode(id, result)));
  }

  private synchronized void answer(ForwardedResult result) {
    unanswered--;
    if (unanswered == 0) {
      relax.run();
    }
    if (!ended) {
      unsent.add(result);
      if (unsent.size() == 1) {
        port.loop().execute(this::flush);
      }
    }
  }

  private synchronized void flush() {
    if (!ended) {
      replies.onNext(ForwardReply.newBuilder().addAllResults(unsent).build());
    }
    unsent = new ArrayList<>();
  }

  @Override
  public synchronized void onError(Throwable cause) {
    ended = true;
  }

  @Override
  public synchronized void onCompleted() {
    if (!ended) {
      ended = true;
      replies.onCompleted();
    }
  }
}
