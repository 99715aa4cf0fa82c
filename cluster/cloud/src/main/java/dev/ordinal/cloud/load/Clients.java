package dev.ordinal.cloud.load;

import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

/**
 * Makes the calls of one row. At a fixed rate, the latency of a call counts from the time when it
 * was due, so a stall is not hidden by the calls that it holds back.
 */
final class Clients {
  private final LoadPlan.Pace pace;
  private final int count;
  private final Call call;
  private final AtomicInteger next = new AtomicInteger();
  private final Histogram latencies = new SynchronizedHistogram(3);
  private final long begunNanos = System.nanoTime();

  private Clients(LoadPlan.Pace pace, int count, Call call) {
    this.pace = pace;
    this.count = count;
    this.call = call;
  }

  /** One call, which returns when it has its answer. */
  interface Call {
    void make(int number, long dueNanos) throws InterruptedException;
  }

  /**
   * Makes the calls 0 to {@code count} - 1, or fewer if the time runs out. Returns their latencies
   * in nanoseconds.
   */
  static Histogram run(LoadPlan.Pace pace, int count, Call call) throws InterruptedException {
    Clients clients = new Clients(pace, count, call);
    Callable<Integer> client = clients::work;
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Integer> done : threads.invokeAll(Collections.nCopies(pace.clients(), client))) {
        int _ = ApiClient.await("a client", done);
      }
    }
    return clients.latencies;
  }

  /** Returns the number of calls that this client made. */
  private int work() throws InterruptedException {
    int made = 0;
    while (System.nanoTime() - begunNanos < pace.rowMax().toNanos()) {
      int number = next.getAndIncrement();
      if (number >= count) {
        break;
      }
      long due = dueNanos(number);
      TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
      call.make(number, due);
      latencies.recordValue(Math.max(0, System.nanoTime() - due));
      made++;
    }
    return made;
  }

  private long dueNanos(int number) {
    return pace.callsASecond() == 0
        ? System.nanoTime()
        : begunNanos + TimeUnit.SECONDS.toNanos(number) / pace.callsASecond();
  }
}
