package dev.ordinal.server.rpc.call;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.server.outbound.CallFlow;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.outbound.ReplyScheduler;
import dev.ordinal.server.outbound.TrafficClass;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Room and threads for reads that may take long, or have to wait. What a client does not take yet
 * is not read yet. Platform threads: RocksDB is native code, which would pin the carrier of a
 * virtual one.
 */
public final class ReadPool implements AutoCloseable {
  private final ConcurrencyLimit admission;

  /** Holds one task at the most of each call that was admitted, here or as a subscriber. */
  private final ReplyScheduler turns;

  private final List<Thread> threads;

  /**
   * @param readsMax under way at a time, whatever they wait for
   */
  public ReadPool(int threads, int readsMax, Outbound outbound) {
    this.admission = new ConcurrencyLimit("reads", readsMax);
    this.turns = outbound.turns();
    this.threads =
        IntStream.range(0, threads)
            .mapToObj(i -> Thread.ofPlatform().name("read-" + i).daemon().start(turns::work))
            .toList();
  }

  /**
   * As {@link ConcurrencyLimit#admit}; comes before everything that the read may have to wait for.
   */
  public void admit(ServerCallStreamObserver<?> call) {
    admission.admit(call);
  }

  /**
   * Runs {@code read}, which makes and sends one message of the call of {@code flow}, when there is
   * room for it; not at all if its caller has left by then.
   */
  public void run(TrafficClass traffic, CallFlow flow, Runnable read) {
    turns.add(traffic, flow, read);
  }

  @Override
  public void close() {
    turns.close();
    threads.forEach(thread -> Uninterruptibles.joinUninterruptibly(thread, 1, TimeUnit.SECONDS));
  }
}
