package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.OrdinalException.Kind;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.internal.loop.Callbacks;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.loop.Errors;
import dev.ordinal.client.internal.loop.SerialExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the filters and rankings of requests into lists of machines. Its watch and its thread exist
 * only after the first such request. The functions run on that thread, so a slow one delays no I/O.
 *
 * <p>Each batch of calls waits until the watch is current, or a filter could miss a machine that
 * its caller has just created. Calls without functions queue behind the others, to keep the order.
 */
final class FunctionLayer {
  private static final Duration WATCH_DELAY = Duration.ofMillis(10);

  /** Between two looks for new machines, and between two attempts to get a view. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  private static final Set<Kind> OUTAGES =
      Set.of(Kind.UNAVAILABLE, Kind.TIMED_OUT, Kind.OVERLOADED);

  private final OrdinalClient client;
  private final ClientLoop loop;
  private final List<Key> prefixes;
  private final CallSender sender;

  // Guarded by this object's monitor.
  private final Deque<PlacementCall> queue = new ArrayDeque<>();
  private @Nullable PoolWatch watch;
  private @Nullable SerialExecutor thread;
  private boolean isClosed;

  /** Whether the queue has calls. */
  private volatile boolean isBusy;

  // Confined to the thread.
  private final Machines machines;
  private final List<PlacementCall> filtered = new ArrayList<>();
  private boolean isFollowing;

  private record Growth(MachineList from, List<Key> added) {}

  FunctionLayer(OrdinalClient client, ClientLoop loop, List<Key> prefixes, CallSender sender) {
    this.client = client;
    this.loop = loop;
    this.prefixes = prefixes;
    this.sender = sender;
    this.machines = new Machines(loop.host().random());
  }

  /** Returns false if the call is for the sender at once. */
  boolean take(PlacementCall call) {
    if (!isBusy && !call.hasFunction()) {
      return false;
    }
    if (!enqueue(call)) {
      call.fail(Answers.closed());
    }
    return true;
  }

  private synchronized boolean enqueue(PlacementCall call) {
    if (isClosed) {
      return false;
    }
    if (!isBusy && !call.hasFunction()) {
      sender.submit(call);
      return true;
    }
    queue.add(call);
    if (!isBusy) {
      isBusy = true;
      onThread(this::beginBatch);
    }
    return true;
  }

  private synchronized void onThread(Runnable step) {
    if (!isClosed) {
      if (thread == null) {
        thread = loop.transport().newThread("ordinal-placer");
      }
      thread.execute(step);
    }
  }

  private synchronized PoolWatch watch() {
    if (isClosed) {
      throw Answers.closed();
    }
    if (watch == null) {
      watch = client.watchPools(prefixes, WATCH_DELAY);
    }
    return watch;
  }

  private synchronized List<PlacementCall> queued() {
    queue.removeIf(PlacementCall::isOver);
    isBusy = !queue.isEmpty();
    return List.copyOf(queue);
  }

  private void beginBatch() {
    List<PlacementCall> batch = queued();
    if (batch.isEmpty()) {
      return;
    }
    if (batch.stream().noneMatch(PlacementCall::hasFunction)) {
      batch.forEach(this::pass);
      onThread(this::beginBatch);
      return;
    }
    CompletableFuture<PoolWatch.View> current;
    try {
      current = watch().awaitCurrent();
    } catch (RuntimeException e) {
      current = CompletableFuture.failedFuture(e);
    }
    var _ =
        current.whenComplete((view, failure) ->
            onThread(() -> {
              if (failure == null) {
                translate(batch, view);
              } else {
                withoutView(batch, Errors.of(failure));
              }
            }));
  }

  private void translate(List<PlacementCall> batch, PoolWatch.View view) {
    follow(view);
    for (PlacementCall call : batch) {
      if (!call.isOver() && call.hasFunction()) {
        guarded(call, () -> choose(call));
      }
      pass(call);
    }
    followLater();
    beginBatch();
  }

  private void choose(PlacementCall call) {
    call.choose(call.tasks().stream().map(task -> machines.choose(call, task)).toList());
    if (call.waiting().time().isPositive()
        && call.tasks().stream().anyMatch(task -> task.filter() != null)) {
      filtered.add(call);
    }
  }

  /** Hands the first call of the queue to the sender. */
  private synchronized void pass(PlacementCall call) {
    if (queue.poll() != null && !call.isOver()) {
      sender.submit(call);
    }
  }

  /** A call with time left outlives an outage. One without functions needs no view. */
  private void withoutView(List<PlacementCall> batch, OrdinalException cause) {
    if (OUTAGES.contains(cause.kind())) {
      long now = loop.nanoTime();
      batch.stream().filter(call -> call.nanosLeft(now) == 0).forEach(call -> fail(call, cause));
      loop.after(PAUSE, () -> onThread(this::beginBatch));
      return;
    }
    for (PlacementCall call : batch) {
      if (call.hasFunction()) {
        fail(call, cause);
      }
      pass(call);
    }
    beginBatch();
  }

  /** Keeps looking for new machines while a filtered call may wait. */
  private void followLater() {
    filtered.removeIf(PlacementCall::isOver);
    if (isFollowing || filtered.isEmpty()) {
      return;
    }
    isFollowing = true;
    loop.after(PAUSE, () -> onThread(this::look));
  }

  private void look() {
    isFollowing = false;
    if (!isBusy) { // A batch may have an older view, and follows it anyway.
      follow(watch().peek());
    }
    followLater();
  }

  private void follow(PoolWatch.View view) {
    List<Key> added = machines.follow(view);
    if (!added.isEmpty()) {
      Map<Growth, MachineList> grown = new HashMap<>();
      filtered.removeIf(PlacementCall::isOver);
      filtered.forEach(call -> guarded(call, () -> offer(call, added, grown)));
    }
  }

  /** Sends a call again if one of its filters allows a new machine. */
  private void offer(PlacementCall call, List<Key> added, Map<Growth, MachineList> grown) {
    List<Choice> choices = new ArrayList<>(call.choices());
    boolean hasGrown = false;
    for (int i = 0; i < choices.size(); i++) {
      List<Key> allowed = Machines.allowedAmong(added, call.tasks().get(i));
      if (!allowed.isEmpty()) {
        Choice before = choices.get(i);
        Growth growth = new Growth(Objects.requireNonNull(before.allowed()), allowed);
        choices.set(i, new Choice(grown.computeIfAbsent(growth, this::grow), before.preferred()));
        hasGrown = true;
      }
    }
    if (hasGrown) {
      call.choose(choices);
      sender.changed(call);
    }
  }

  /** Machines that are gone leave the list, or it could grow for ever. */
  private MachineList grow(Growth growth) {
    Stream<Key> staying = growth.from().keys().stream().filter(machines::has);
    return MachineList.of(Stream.concat(staying, growth.added().stream()).distinct().toList());
  }

  private void guarded(PlacementCall call, Runnable withFunctions) {
    try {
      withFunctions.run();
    } catch (Throwable failure) { // Other JVM languages also throw checked exceptions.
      fail(call, failure);
    }
    Callbacks.clearInterrupt();
  }

  private void fail(PlacementCall call, Throwable cause) {
    call.fail(cause);
    sender.changed(call);
  }

  void close() {
    List<PlacementCall> left;
    PoolWatch opened;
    synchronized (this) {
      if (isClosed) {
        return;
      }
      isClosed = true;
      left = List.copyOf(queue);
      queue.clear();
      opened = watch;
      if (thread != null) {
        thread.shutdown();
      }
    }
    if (opened != null) {
      opened.close();
    }
    OrdinalException closed = Answers.closed();
    left.forEach(call -> call.fail(closed));
  }
}
