package dev.ordinal.bench.system;

import dev.ordinal.local.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/** Relays on loopback that add a round trip to the traffic between replicas, as between zones. */
public final class PeerDelay implements AutoCloseable {
  private static final int CHUNK_BYTES = 64 << 10;
  private static final int CHUNKS_MAX = 256;

  private final long oneWayNanos;
  private final Map<Integer, ServerSocket> relays = new ConcurrentHashMap<>();

  /** Bytes on their way. No bytes mean the end of the stream. */
  private record Chunk(ByteBuffer bytes, long dueNanos) {}

  public PeerDelay(Duration roundTrip) {
    this.oneWayNanos = roundTrip.toNanos() / 2;
  }

  /** The port at which other replicas reach the one that listens on {@code port}. */
  public int before(int port) {
    return oneWayNanos == 0 ? port : relays.computeIfAbsent(port, this::listen).getLocalPort();
  }

  private ServerSocket listen(int target) {
    try {
      ServerSocket relay =
          new ServerSocket(Ports.free(1).getFirst(), 0, InetAddress.getLoopbackAddress());
      start(
          relay,
          () -> {
            while (!relay.isClosed()) {
              Socket caller = relay.accept();
              start(caller, () -> connect(caller, target));
            }
          });
      return relay;
    } catch (IOException e) {
      throw new UncheckedIOException("no relay for port " + target, e);
    }
  }

  private void connect(Socket caller, int target) throws IOException, InterruptedException {
    try (Socket callee = new Socket(InetAddress.getLoopbackAddress(), target)) {
      start(caller, () -> forward(callee, caller));
      forward(caller, callee);
    }
  }

  private void forward(Socket from, Socket to) throws IOException, InterruptedException {
    BlockingQueue<Chunk> chunks = new ArrayBlockingQueue<>(CHUNKS_MAX);
    to.setTcpNoDelay(true);
    WritableByteChannel out = Channels.newChannel(to.getOutputStream());
    Thread reader = start(() -> {}, () -> read(from, chunks));
    try {
      for (Chunk chunk = chunks.take(); chunk.bytes.hasRemaining(); chunk = chunks.take()) {
        while (chunk.dueNanos - System.nanoTime() > 0) {
          LockSupport.parkNanos(chunk.dueNanos - System.nanoTime());
        }
        out.write(chunk.bytes);
      }
    } finally {
      reader.interrupt();
    }
  }

  private void read(Socket from, BlockingQueue<Chunk> chunks)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[CHUNK_BYTES];
    try {
      InputStream in = from.getInputStream();
      for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
        chunks.put(
            new Chunk(
                ByteBuffer.wrap(Arrays.copyOf(buffer, count)), System.nanoTime() + oneWayNanos));
      }
    } catch (IOException _) {
      from.close();
    }
    chunks.put(new Chunk(ByteBuffer.allocate(0), 0));
  }

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  /** Runs {@code work} on a new thread, and then closes {@code owned}. */
  private static Thread start(Closeable owned, Work work) {
    return Thread.ofPlatform()
        .daemon()
        .name("peer-delay")
        .start(() -> {
          try (owned) {
            work.run();
          } catch (IOException | InterruptedException _) {
            // The replicas see a closed connection, and dial again.
          }
        });
  }

  /** Stops listening. The connections end with their replicas. */
  @Override
  public void close() {
    try {
      for (ServerSocket relay : relays.values()) {
        relay.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close a relay", e);
    }
  }
}
