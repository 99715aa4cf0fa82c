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
 * The thread pool for reads that are slow or had to wait. A page is read only when its client has
 * received the previous one. It uses platform threads, because RocksDB's native code would pin a
 * virtual thread.
 */
public final class ReadPool implements AutoCloseable {
  private final ConcurrencyLimit admission;

  /** Holds at most one task per admitted read or subscriber. */
  private final ReplyScheduler scheduler;

  private final List<Thread> threads;

  /** {@code readsMax} limits the concurrent reads, whatever they wait for. */
  public ReadPool(int threads, int readsMax, Outbound outbound) {
    this.admission = new ConcurrencyLimit("reads", readsMax);
    this.scheduler = outbound.scheduler();
    this.threads =
        IntStream.range(0, threads)
            .mapToObj(i -> Thread.ofPlatform().name("read-" + i).daemon().start(scheduler::work))
            .toList();
  }

  /** As {@link ConcurrencyLimit#admit}. Call it before the read waits for anything. */
  public void admit(ServerCallStreamObserver<?> call) {
    admission.admit(call);
  }

  /** The reads in progress, as a part of their limit. */
  public double usedRatio() {
    return admission.usedRatio();
  }

  /**
   * Runs {@code read}, which builds and sends one message, when {@code flow} has capacity. It is
   * dropped if the call ends first.
   */
  public void run(TrafficClass traffic, CallFlow flow, Runnable read) {
    scheduler.add(traffic, flow, read);
  }

  @Override
  public void close() {
    scheduler.close();
    threads.forEach(thread -> Uninterruptibles.joinUninterruptibly(thread, 1, TimeUnit.SECONDS));
  }
}
