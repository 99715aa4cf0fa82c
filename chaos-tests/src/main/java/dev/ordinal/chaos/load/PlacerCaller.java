package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.PlacerCall;
import dev.ordinal.chaos.history.PlacerJudge;
import dev.ordinal.chaos.history.SeenRequest;
import dev.ordinal.chaos.workload.PlacerWork;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Value;
import dev.ordinal.simulation.conditions.Chance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One placer object, and so one stream, in the words of histories. */
final class PlacerCaller implements AutoCloseable {
  private static final long WAIT_MILLIS_MAX = 300;
  private static final long REST_MILLIS_MAX = 40;

  /** The client gives up on a withdrawal after its timeout, which is no shorter. */
  private static final Duration WITHDRAWAL_MAX = Duration.ofSeconds(20);

  private final int number;
  private final Placer placer;
  private final LoadContext context;

  PlacerCaller(int number, OrdinalClient client, LoadContext context) {
    this.number = number;
    this.placer = client.placer(List.of(Key.of(PlacerJudge.MACHINES)));
    this.context = context;
  }

  /** Makes one call after the other. {@code toEnd} gets those that it has failed to withdraw. */
  void run(Chance chance, Consumer<SeenRequest> toEnd) throws InterruptedException {
    int begun = 0;
    do {
      SeenRequest request = PlacerWork.request(number + "." + ++begun, WAIT_MILLIS_MAX, chance);
      CompletableFuture<PlacementResult> future = place(request);
      boolean isWithdrawn = PlacerWork.isToBeWithdrawn(request);
      PlacerCall.Ending ending = isWithdrawn ? withdraw(request, future, chance) : await(future);
      context.recorder().called(new PlacerCall(request, ending));
      if (isWithdrawn && !(ending instanceof PlacerCall.Unplaced)) {
        toEnd.accept(request);
      }
    } while (context.rest(chance, REST_MILLIS_MAX));
  }

  private PlacerCall.Ending withdraw(
      SeenRequest request, CompletableFuture<PlacementResult> future, Chance chance)
      throws InterruptedException {
    boolean _ = context.rest(chance, chance.pick(2, 10, 50));
    long began = System.nanoTime();
    if (!future.cancel(false)) {
      return await(future);
    }
    // The client holds back a call for the same key until the withdrawal has been answered.
    boolean isAnswered = isServed(request.tasks().getFirst());
    return isAnswered && System.nanoTime() - began < WITHDRAWAL_MAX.toNanos()
        ? new PlacerCall.Unplaced("WITHDRAWN")
        : new PlacerCall.InDoubt();
  }

  /**
   * Returns true once the present leader has all earlier calls of this stream, and the client knows
   * their turns.
   */
  boolean isServed() {
    return isServed(PlacerJudge.KEYS + "hopeless");
  }

  private boolean isServed(String task) {
    return await(place(PlacerWork.hopeless(task))) instanceof PlacerCall.Unplaced;
  }

  CompletableFuture<PlacementResult> place(SeenRequest request) {
    Duration time = Duration.ofMillis(request.waitMillis());
    PlacementWait wait =
        (time.isZero() ? PlacementWait.NONE : PlacementWait.upTo(time))
            .priority(request.priority());
    return placer.placeGang(
        request.tasks().stream().map(key -> task(key, request)).toList(),
        request.has(SeenRequest.Feature.RESERVING)
            ? wait.reserving(Key.of(PlacerJudge.RESERVATIONS))
            : wait);
  }

  private static PlacementRequest task(String key, SeenRequest request) {
    Amounts size = PoolTerms.amounts(request.size());
    PlacementRequest task = PlacementRequest.of(Key.of(key), Value.of(request.name()), size);
    if (request.has(SeenRequest.Feature.QUOTA)) {
      task = task.also(Demand.of(size, List.of(Key.of(PlacerJudge.QUOTA))));
    }
    return request.has(SeenRequest.Feature.UNDER_MACHINE)
        ? task.under(PlacerJudge.ROW_TEMPLATE)
        : task;
  }

  /** Any failure leaves doubt: a leader of the last release, for example, fails all calls. */
  static PlacerCall.Ending await(CompletableFuture<PlacementResult> future) {
    return future
        .handle((result, failure) -> failure == null ? ending(result) : new PlacerCall.InDoubt())
        .completeOnTimeout(new PlacerCall.InDoubt(), 1, TimeUnit.MINUTES)
        .join();
  }

  private static PlacerCall.Ending ending(PlacementResult result) {
    if (!result.isPlaced()) {
      return new PlacerCall.Unplaced(result.status().name());
    }
    Map<String, List<String>> rows = new TreeMap<>();
    result
        .placements()
        .forEach((task, pools) ->
            rows.put(
                ClientTerms.text(Objects.requireNonNull(result.rows().get(task))),
                pools.stream().map(ClientTerms::text).toList()));
    return new PlacerCall.Placed(result.order().value(), rows);
  }

  @Override
  public void close() {
    placer.close();
  }
}
