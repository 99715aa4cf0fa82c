package dev.ordinal.server.outbound;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays building replies until there is capacity to send them. It serves the most urgent traffic
 * class first, connections round-robin within a class, and each connection in FIFO order.
 */
public final class ReplyScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplyScheduler.class);

  private final Map<TrafficClass, SequencedMap<ClientConnection, Queue<Task>>> waiting =
      new EnumMap<>(TrafficClass.class);
  private boolean closed;

  /** Makes and sends one message; {@code flow} is that of its call. */
  private record Task(CallFlow flow, Runnable work) {}

  ReplyScheduler() {}

  synchronized void wakeWorkers() {
    if (!waiting.isEmpty()) {
      notifyAll();
    }
  }

  /**
   * {@code work} makes and sends one message, after its client has taken the one before; it is
   * dropped if its call ends before its turn. One at a time for a call.
   */
  public void add(TrafficClass traffic, CallFlow flow, Runnable work) {
    flow.whenTaken(() -> enqueue(traffic, flow, work));
  }

  /** All waiting threads are workers, and one task needs only one of them. */
  private synchronized void enqueue(TrafficClass traffic, CallFlow flow, Runnable work) {
    waiting
        .computeIfAbsent(traffic, _ -> new LinkedHashMap<>())
        .computeIfAbsent(flow.connection(), _ -> new ArrayDeque<>())
        .add(new Task(flow, work));
    notify();
  }

  /** The number of queued tasks. */
  public synchronized int size() {
    return waiting.values().stream()
        .flatMap(connections -> connections.values().stream())
        .mapToInt(Queue::size)
        .sum();
  }

  /** The loop of a worker thread: runs tasks as capacity allows, until this is closed. */
  public void work() {
    try {
      for (Runnable next = take(); next != null; next = take()) {
        run(next);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A failing task must not end its worker thread. */
  private static void run(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("failed to build a reply");
    }
  }

  /** Waits until there is something that can be done now; null: closed. */
  private synchronized @Nullable Runnable take() throws InterruptedException {
    Runnable next = poll();
    while (next == null && !closed) {
      wait();
      next = poll();
    }
    return closed ? null : next;
  }

  /** The next task that has capacity; null if there is none. */
  synchronized @Nullable Runnable poll() {
    for (TrafficClass traffic : TrafficClass.MOST_URGENT_FIRST) {
      Runnable next = next(traffic);
      if (next != null) {
        return next;
      }
    }
    return null;
  }

  private @Nullable Runnable next(TrafficClass traffic) {
    SequencedMap<ClientConnection, Queue<Task>> connections = waiting.get(traffic);
    if (connections == null) {
      return null;
    }
    Iterator<Map.Entry<ClientConnection, Queue<Task>>> each = connections.entrySet().iterator();
    while (each.hasNext()) {
      Map.Entry<ClientConnection, Queue<Task>> entry = each.next();
      Task task = first(entry.getValue());
      if (task == null) {
        each.remove();
      } else if (task.flow().isOpen(traffic)) {
        entry.getValue().remove();
        each.remove();
        connections.putLast(entry.getKey(), entry.getValue());
        return task.work();
      }
    }
    return null;
  }

  /** The first task whose call has not ended. */
  private static @Nullable Task first(Queue<Task> tasks) {
    Task first = tasks.peek();
    while (first != null && first.flow().hasEnded()) {
      tasks.remove();
      first = tasks.peek();
    }
    return first;
  }

  @Override
  public synchronized void close() {
    closed = true;
    notifyAll();
  }
}
