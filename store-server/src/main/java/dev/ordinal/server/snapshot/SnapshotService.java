package dev.ordinal.server.snapshot;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.SnapshotChunk;
import dev.ordinal.proto.peer.v1.SnapshotFileRequest;
import dev.ordinal.proto.peer.v1.SnapshotManifest;
import dev.ordinal.proto.peer.v1.SnapshotRequest;
import dev.ordinal.proto.peer.v1.SnapshotsGrpc;
import dev.ordinal.server.peer.PeerIdentity;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends snapshots. Each file is streamed by its own thread, which blocks on flow control and on the
 * rate limit. So only a few chunks are in memory, whatever the size of the state.
 */
public final class SnapshotService extends SnapshotsGrpc.SnapshotsImplBase
    implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotService.class);

  /** Small enough not to delay other work on the event loop. */
  private static final int CHUNK_BYTES = 128 << 10;

  /** The bytes that one call may have in flight, so that a late wake-up does not stall it. */
  private static final int UNDER_WAY_BYTES = 8 * CHUNK_BYTES;

  private static final String GONE = "that snapshot is gone: ask for another one";
  private static final int CALLS_MAX = 8;
  private static final long SWEEP_SECONDS = 10;

  private final PeerIdentity self;
  private final OfferedSnapshot outgoing;
  private final ByteRate rate;
  private final Consumer<String> damaged;
  private final Semaphore calls = new Semaphore(CALLS_MAX);
  private final ExecutorService senders =
      Executors.newThreadPerTaskExecutor(
          Thread.ofPlatform().name("snapshot-send-", 0).daemon().factory());
  private final ScheduledExecutorService sweeper =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("snapshot-sweep").daemon().factory());

  /**
   * {@code bytesPerSecond} limits all receivers together.
   *
   * @param damaged called if the state to be sent is corrupt
   */
  public SnapshotService(
      PeerIdentity self, OfferedSnapshot outgoing, long bytesPerSecond, Consumer<String> damaged) {
    this.damaged = damaged;
    this.self = self;
    this.outgoing = outgoing;
    this.rate = new ByteRate(bytesPerSecond, System::nanoTime);
    var _ =
        sweeper.scheduleWithFixedDelay(
            outgoing::sweep, SWEEP_SECONDS, SWEEP_SECONDS, TimeUnit.SECONDS);
  }

  /** One call's work, on a thread that may wait. */
  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  @Override
  public void offer(SnapshotRequest request, StreamObserver<SnapshotManifest> answer) {
    serve(request.getHello(), answer, () -> answer(request, answer));
  }

  private void answer(SnapshotRequest request, StreamObserver<SnapshotManifest> answer)
      throws IOException {
    String id = request.getPage().getSnapshot();
    SnapshotManifest manifest = id.isEmpty() ? offered(request.getSlot()) : outgoing.manifest(id);
    if (manifest == null) {
      throw error(Status.NOT_FOUND, GONE);
    }
    answer.onNext(ManifestPages.answer(request, manifest));
    answer.onCompleted();
  }

  private SnapshotManifest offered(long slot) throws IOException {
    SnapshotManifest manifest = outgoing.offer(slot);
    if (manifest == null) {
      throw error(Status.UNAVAILABLE, "this replica has not yet applied slot " + slot);
    }
    return manifest;
  }

  @Override
  public void fetch(SnapshotFileRequest request, StreamObserver<SnapshotChunk> answer) {
    ServerCallStreamObserver<SnapshotChunk> call = (ServerCallStreamObserver<SnapshotChunk>) answer;
    Semaphore news = new Semaphore(0);
    call.setOnReadyThreshold(UNDER_WAY_BYTES);
    call.setOnReadyHandler(news::release);
    call.setOnCancelHandler(news::release);
    serve(request.getHello(), call, () -> fetch(request, call, news));
  }

  private void fetch(
      SnapshotFileRequest request, ServerCallStreamObserver<SnapshotChunk> call, Semaphore news)
      throws IOException, InterruptedException {
    Path file = outgoing.file(request.getSnapshot(), request.getFile());
    if (file == null) {
      throw error(Status.NOT_FOUND, GONE);
    }
    try (FileChannel channel = FileChannel.open(file)) {
      channel.position(request.getOffset());
      ByteBuffer piece = ByteBuffer.allocate(CHUNK_BYTES);
      while (channel.read(piece) >= 0 && awaitReady(call, news)) {
        rate.take(piece.position());
        ByteString content = UnsafeByteOperations.unsafeWrap(piece.flip());
        call.onNext(SnapshotChunk.newBuilder().setContent(content).build());
        outgoing.used();
        piece = ByteBuffer.allocate(CHUNK_BYTES);
      }
    }
    if (!call.isCancelled()) {
      call.onCompleted();
    }
  }

  /**
   * Blocks until the call can send; false if it was cancelled. {@code news} signals both events.
   */
  private static boolean awaitReady(ServerCallStreamObserver<?> call, Semaphore news)
      throws InterruptedException {
    while (!call.isReady() && !call.isCancelled()) {
      news.acquire();
    }
    return !call.isCancelled();
  }

  private void serve(Hello hello, StreamObserver<?> answer, Work work) {
    String refusal = self.refusalOf(hello);
    if (refusal != null) {
      answer.onError(error(Status.FAILED_PRECONDITION, refusal));
    } else if (calls.tryAcquire()) {
      senders.execute(() -> perform(answer, work));
    } else {
      answer.onError(error(Status.RESOURCE_EXHAUSTED, CALLS_MAX + " files are being sent already"));
    }
  }

  private void perform(StreamObserver<?> answer, Work work) {
    try {
      work.run();
    } catch (StatusRuntimeException told) {
      answer.onError(told);
    } catch (IOException | RuntimeException e) {
      LOG.atWarn().setCause(e).log("could not send a snapshot");
      if (e instanceof StorageFailure state && state.kind() == StorageFailure.Kind.CORRUPT) {
        damaged.accept(String.valueOf(e.getMessage()));
      }
      answer.onError(error(Status.UNAVAILABLE, e.toString()));
    } catch (InterruptedException closed) {
      answer.onError(error(Status.UNAVAILABLE, "this node is shutting down"));
    } finally {
      calls.release();
    }
  }

  private static StatusRuntimeException error(Status status, String why) {
    return status.withDescription(why).asRuntimeException();
  }

  @Override
  public void close() {
    sweeper.shutdownNow();
    senders.shutdownNow();
    outgoing.drop();
  }
}
