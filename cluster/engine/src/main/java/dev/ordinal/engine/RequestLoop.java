package dev.ordinal.engine;

import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.QueueHeadRows;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.model.Entitlement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the waiting tasks of {@code RunTask} in all clusters, on a thread of its own. It sleeps
 * while no task waits, and is not listed as a scheduler.
 */
public final class RequestLoop implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RequestLoop.class);

  /** Changes gather for this long between two passes. */
  private static final Duration REST_MIN = Duration.ofMillis(10);

  /** A queue that changes all the time takes a fifth of a core. */
  private static final int REST_FACTOR = 4;

  /** Time alone can end a wait or begin a reservation, so a queue is looked at this often. */
  private static final Duration LOOK = Duration.ofSeconds(1);

  /** A long queue that does not change is looked at less often, and takes a percent of a core. */
  private static final int LOOK_FACTOR = 100;

  private static final Duration LOOK_MAX = Duration.ofSeconds(10);

  private final Engine engine;
  private final Host host;
  private final Mailbox<Boolean> alarm;

  /** The clusters in which tasks may wait. */
  private final Map<String, RequestScheduler> active = new ConcurrentSkipListMap<>();

  /** The clusters whose next pass is due. */
  private final NavigableSet<String> due = new ConcurrentSkipListSet<>();

  private final Host.Worker thread;

  /** Starts to serve. */
  public RequestLoop(Engine engine) {
    this.engine = engine;
    this.host = engine.store().host();
    this.alarm = new Mailbox<>(host, 1);
    engine.store().watch(this::changed);
    this.thread =
        host.start(Entitlement.RUN_TASK, Thread.ofPlatform().daemon().factory(), this::run);
  }

  private void changed(Touched change) {
    if (change.everything()) {
      Catalog seen = engine.store().latest();
      seen.clusters().forEach(cluster -> wake(cluster.clusterName()));
    } else if (!change.others().isEmpty()) {
      UnplacedRows.queuesChangedIn(change).forEach(this::wake);
    }
    if (!active.isEmpty()) {
      QueueHeadRows.changedIn(change).filter(active::containsKey).forEach(this::wake);
      Stream.concat(change.freed().stream(), change.instances().stream())
          .map(Touched.Name::cluster)
          .filter(active::containsKey)
          .forEach(this::wake);
    }
  }

  private void wake(String cluster) {
    due.add(cluster);
    boolean _ = alarm.offer(true);
  }

  private void run() {
    long lookedNanos = host.nanoTime();
    Duration look = LOOK;
    try {
      while (true) {
        Boolean _ = active.isEmpty() ? alarm.take() : alarm.poll(look);
        if (due.isEmpty() || host.nanoTime() - lookedNanos >= look.toNanos()) {
          lookedNanos = host.nanoTime();
          due.addAll(active.keySet());
        }
        long begun = host.processorNanos();
        List.copyOf(due).forEach(this::pass);
        long cost = host.processorNanos() - begun;
        look = between(LOOK, cost * LOOK_FACTOR, LOOK_MAX);
        host.sleep(between(REST_MIN, cost * REST_FACTOR, LOOK));
      }
    } catch (InterruptedException closed) {
      // Nothing is left to do.
    }
  }

  private static Duration between(Duration least, long nanos, Duration most) {
    return Duration.ofNanos(Math.clamp(nanos, least.toNanos(), most.toNanos()));
  }

  private void pass(String cluster) {
    due.remove(cluster);
    try {
      if (!active.computeIfAbsent(cluster, _ -> new RequestScheduler(engine, cluster)).pass()) {
        active.remove(cluster);
      }
    } catch (RuntimeException failure) {
      if (!Thread.currentThread().isInterrupted()) {
        LOG.atWarn()
            .addKeyValue("cluster", cluster)
            .setCause(failure)
            .log("the waiting tasks of RunTask could not be served; the next pass tries again");
      }
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
