package dev.ordinal.server.snapshot;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.common.Backoff;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.journal.store.StateRefused;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.SnapshotFile;
import dev.ordinal.proto.peer.v1.SnapshotFileRequest;
import dev.ordinal.proto.peer.v1.SnapshotManifest;
import dev.ordinal.proto.peer.v1.SnapshotRequest;
import dev.ordinal.proto.peer.v1.SnapshotsGrpc;
import dev.ordinal.proto.peer.v1.SnapshotsGrpc.SnapshotsBlockingStub;
import dev.ordinal.server.files.Folders;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.peer.PeerIdentity;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads one snapshot at a time, on its own thread. After a failure, consensus asks again, and
 * the download resumes.
 */
public final class SnapshotFetcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetcher.class);
  private static final int CHUNK_BYTES_MAX = 2 << 20;
  private static final long OFFER_SECONDS = 300;

  /** The keep-alive interval. A sender deletes a snapshot that was unused for a minute. */
  private static final long HOLD_SECONDS = 20;

  private static final Duration CALL_MAX = Duration.ofMinutes(1);

  private final Backoff backoff = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));
  private final StagedSnapshot incoming;
  private final Path state;
  private final StateOwner owner;
  private final PeerIdentity self;
  private final EventLoops loops;
  private final IntFunction<@Nullable NodeAddress> addresses;
  private @Nullable Thread running;
  private boolean closed;

  /** The node whose last download has failed, and the end of the pause before its next one. */
  private int failedNode;

  private long notBeforeNanos;

  /** A snapshot is ready. No other is fetched until a restart has installed it. */
  private volatile boolean done;

  /**
   * For the data directory {@code dir}. Owns {@code loops} from now on.
   *
   * @param state the folder of the present state, whose files may be used again
   * @param addresses where nodes are found, null if that is not known
   */
  public SnapshotFetcher(
      Path dir,
      Path state,
      StateOwner owner,
      PeerIdentity self,
      EventLoops loops,
      IntFunction<@Nullable NodeAddress> addresses) {
    this.incoming = StagedSnapshot.of(dir);
    this.state = state;
    this.owner = owner;
    this.self = self;
    this.loops = loops;
    this.addresses = addresses;
  }

  /**
   * Starts to fetch a snapshot through {@code slot} or later, unless a download is running, or has
   * just failed. {@code staged} runs on another thread when the snapshot is ready to be installed.
   */
  public synchronized void fetch(int from, long slot, Runnable staged) {
    boolean pauses = from == failedNode && System.nanoTime() - notBeforeNanos < 0;
    if (!closed && !done && !pauses && (running == null || !running.isAlive())) {
      running =
          Thread.ofPlatform().name("snapshot-fetch").daemon().start(() -> run(from, slot, staged));
    }
  }

  /** Whether a snapshot is being fetched in the background, or waits to be installed. */
  public synchronized boolean isBusy() {
    return done || (running != null && running.isAlive());
  }

  /** As {@link #fetch}, on this thread. Returns whether a snapshot is ready to be installed. */
  public boolean fetchNow(int from, long slot) {
    run(from, slot, () -> {});
    return done;
  }

  private void run(int from, long slot, Runnable staged) {
    NodeAddress peer = addresses.apply(from);
    if (peer == null) {
      LOG.warn("cannot fetch a snapshot: the address of node {} is unknown", from);
      return;
    }
    ManagedChannel channel = loops.dial(peer.peers(), CHUNK_BYTES_MAX);
    try {
      if (incoming.complete() == null) {
        stage(from, slot, SnapshotsGrpc.newBlockingStub(channel));
      }
      done = true;
      staged.run();
    } catch (StatusRuntimeException | IOException | StateRefused | StorageFailure e) {
      pauseAfterFailure(from);
      LOG.atWarn()
          .addKeyValue("from", from)
          .addKeyValue("cause", String.valueOf(e.getMessage()))
          .log("snapshot download failed; it resumes at the next attempt");
    } finally {
      channel.shutdownNow();
    }
  }

  private synchronized void pauseAfterFailure(int from) {
    if (from != failedNode) {
      backoff.reset();
    }
    failedNode = from;
    notBeforeNanos = System.nanoTime() + backoff.next().toNanos();
  }

  private void stage(int from, long slot, SnapshotsBlockingStub source) throws IOException {
    long began = System.nanoTime();
    Hello hello = self.bulkHello(from);
    SnapshotManifest manifest =
        ManifestPages.collect(
            SnapshotRequest.newBuilder().setHello(hello).setSlot(slot).build(),
            source.withDeadlineAfter(OFFER_SECONDS, TimeUnit.SECONDS)::offer);
    long total = manifest.getFilesList().stream().mapToLong(SnapshotFile::getBytes).sum();
    LOG.atInfo()
        .addKeyValue("from", from)
        .addKeyValue("slot", manifest.getSlot())
        .addKeyValue("bytes", total)
        .log("starting a snapshot download");
    incoming.begin(manifest);
    incoming.requireRoom(manifest, state);
    SnapshotFileRequest of =
        SnapshotFileRequest.newBuilder().setHello(hello).setSnapshot(manifest.getId()).build();
    FetchProgress progress = new FetchProgress(total, System::nanoTime);
    try (ScheduledExecutorService holding = Executors.newSingleThreadScheduledExecutor()) {
      Runnable hold = () -> hold(source, of, manifest.getFiles(0));
      var _ = holding.scheduleWithFixedDelay(hold, HOLD_SECONDS, HOLD_SECONDS, TimeUnit.SECONDS);
      for (SnapshotFile file : manifest.getFilesList()) {
        complete(source, of, file, progress);
      }
      verifyLabel(manifest, RocksStateStore.inspect(incoming.files(), owner));
    }
    incoming.finish(manifest);
    LOG.atInfo()
        .addKeyValue("from", from)
        .addKeyValue("slot", manifest.getSlot())
        .addKeyValue("bytes", progress.bytesFetched())
        .addKeyValue("millis", (System.nanoTime() - began) / 1_000_000)
        .log("fetched a snapshot");
  }

  /** Fetches what is missing of {@code file}, and verifies all of it. */
  private void complete(
      SnapshotsBlockingStub source,
      SnapshotFileRequest of,
      SnapshotFile file,
      FetchProgress progress)
      throws IOException {
    Path path = incoming.file(file);
    boolean whole = !incoming.lacks(file) || incoming.link(file, state);
    progress.found(incoming.length(file));
    if (!whole) {
      var rest = of.toBuilder().setFile(file.getName()).setOffset(incoming.length(file));
      try (OutputStream out = new FileOutputStream(path.toFile(), true)) {
        new FileDownload(source, CALL_MAX)
            .run(rest.build(), out, bytes -> logProgress(progress.fetched(bytes)));
      }
      Folders.sync(path);
    }
    if (!Folders.sha256(path).equals(file.getSha256())) {
      Files.delete(path);
      throw new IOException(
          "checksum mismatch in %s: it will be downloaded again".formatted(file.getName()));
    }
  }

  /** Keeps the sender's snapshot alive while local files are verified, which can take long. */
  private static void hold(SnapshotsBlockingStub source, SnapshotFileRequest of, SnapshotFile any) {
    var end = of.toBuilder().setFile(any.getName()).setOffset(any.getBytes()).build();
    try {
      source.withDeadlineAfter(HOLD_SECONDS, TimeUnit.SECONDS).fetch(end).forEachRemaining(_ -> {});
    } catch (StatusRuntimeException e) {
      LOG.atDebug().setCause(e).log("cannot keep the sender's snapshot alive");
    }
  }

  private static void logProgress(FetchProgress.@Nullable Report report) {
    if (report != null) {
      LOG.atInfo()
          .addKeyValue("percent", report.percent())
          .addKeyValue("mibPerSecond", Math.round(report.mibPerSecond()))
          .log("downloading a snapshot");
    }
  }

  /** Checks that the manifest describes the state in the files (M14). */
  private static void verifyLabel(SnapshotManifest manifest, Head head) throws IOException {
    if (!OfferedSnapshot.label(manifest.toBuilder(), head).build().equals(manifest)) {
      throw new IOException(
          ("the snapshot's manifest says slot %d and order ID %d, but its files hold %s"
                  + " and %s")
              .formatted(manifest.getSlot(), manifest.getOrderId(), head.slot(), head.order()));
    }
  }

  /** Aborts the download, and keeps its files for the next attempt. */
  @Override
  public void close() {
    Thread last;
    synchronized (this) {
      closed = true;
      last = running;
    }
    if (last != null && !last.equals(Thread.currentThread())) {
      last.interrupt();
      Uninterruptibles.joinUninterruptibly(last);
    }
    loops.close();
  }
}
