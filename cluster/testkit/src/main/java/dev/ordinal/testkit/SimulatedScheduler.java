package dev.ordinal.testkit;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.ReconcileLoop;
import dev.ordinal.kit.Reconciler;
import dev.ordinal.kit.Scheduler;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.SimulatedProcess;
import dev.ordinal.testkit.store.SimulatedStore;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One copy of a scheduler in a simulated cluster. It has its own client and its own mirror. */
public final class SimulatedScheduler extends Program {

  private final EventLoop loop;
  private final Starter starter;
  private @Nullable Started started;
  private @Nullable SimulatedProcess startedIn;
  private boolean mayThrow;

  /** Starts a scheduler, which passes the exceptions of its passes to {@code bugs}. */
  interface Starter {
    Started start(SimulatedProcess process, ClusterStore store, Consumer<Exception> bugs);
  }

  /** A scheduler that runs. */
  record Started(
      Supplier<SchedulerFigures> figures,
      Supplier<SortedMap<String, String>> waiting,
      Runnable close) {}

  SimulatedScheduler(EventLoop loop, SimulatedStore store, String name, Starter starter) {
    super(loop, store, "scheduler " + name);
    this.loop = loop;
    this.starter = starter;
  }

  static Starter ofPolicy(Scheduler.Identity self, Supplier<Policy> policy) {
    return (_, store, bugs) -> {
      Scheduler scheduler =
          new Scheduler(store, self, policy.get(), passes -> new WatchedReconciler(passes, bugs));
      return new Started(scheduler::figures, scheduler::waiting, scheduler::close);
    };
  }

  static Starter ofReconciler(String name, Function<ClusterStore, Reconciler> reconciler) {
    return (_, store, bugs) -> {
      ReconcileLoop passes =
          new ReconcileLoop(
              store, name, null, new WatchedReconciler(reconciler.apply(store), bugs));
      return new Started(
          () -> store.figures(name, null), Collections::emptySortedMap, passes::close);
    };
  }

  @Override
  void main(SimulatedProcess own, OrdinalClient client) {
    ClusterStore store = new ClusterStore(client);
    try {
      Catalog _ = store.currentAtStart();
      started = starter.start(own, store, bug -> report(own, bug));
      startedIn = own;
    } catch (EcsException failure) {
      if (!failure.isOfTheService()) {
        throw failure;
      }
      store.close();
      own.schedule(Duration.ofSeconds(1), () -> main(own, client)); // As its supervisor would.
    }
  }

  private void report(SimulatedProcess own, Exception bug) {
    if (own.isAlive() && !mayThrow) {
      loop.fail(own.name(), bug);
    }
  }

  /** From now on its exceptions do not fail the test. They are logged, as in a real cluster. */
  public SimulatedScheduler allowExceptions() {
    mayThrow = true;
    return this;
  }

  /** Its launches and conflicts since its last start. */
  public SchedulerFigures figures() {
    return started().figures().get();
  }

  /** Why the wishes of its policy had to wait in the last pass, by name; empty without a policy. */
  public SortedMap<String, String> waiting() {
    return started().waiting().get();
  }

  boolean hasStarted() {
    return started != null;
  }

  private Started started() {
    if (started == null) {
      throw new IllegalStateException(
          this + " has not started yet; call settle() or advance() first");
    }
    return started;
  }

  /** Ends it in an orderly way, and waits for that. Its tasks keep running. */
  public void stop() {
    SimulatedProcess own = process();
    if (!own.isAlive()) {
      return;
    }
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    own.onKill(() -> ended.complete(true));
    own.execute(() -> {
      if (started != null && own.equals(startedIn)) {
        started.close().run();
      }
      own.kill();
    });
    loop.world().join(ended);
  }
}
