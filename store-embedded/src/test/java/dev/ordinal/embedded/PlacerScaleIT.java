package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Strategy;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Large clusters and many waiting calls cost the log nothing, and hold up no other call. */
@Tag("store")
class PlacerScaleIT extends PlacerFixture {
  /** The placer's own transactions, such as those for its lease. */
  private static final int SPARE_TRANSACTIONS = 10;

  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  PlacerScaleIT() {
    super(STORE);
  }

  @Test
  void aGangThatNeedsAllGpusOfItsMachinesIsPlacedOnAnEmptyCluster() {
    createMachines(18, 64);
    createGpus(18, 4);
    List<PlacementRequest> workers =
        tasks(17, i -> task("w" + i, 8).alsoOnMachine(GPU.distinct(4)));

    PlacementResult gang = placer.placeGang(workers, PlacementWait.NONE).join();

    assertThat(gang.placements().values().stream().flatMap(List::stream))
        .hasSize(17 * 5)
        .doesNotHaveDuplicates();
  }

  /** Each task would be refused at first if the placer packed by CPUs without seeing the GPUs. */
  @Test
  void packingFillsAllGpusWithoutARetry() {
    createMachines(100, 32);
    createGpus(100, 4);
    long before = transactions();

    List<PlacementResult> results =
        results(400, i -> task("t" + i, 2).strategy(Strategy.pack("cpu")).alsoOnMachine(GPU));

    assertThat(results).allMatch(PlacementResult::isPlaced);
    assertThat(results).map(PlacementResult::order).isSorted();
    long commits = results.stream().map(PlacementResult::order).distinct().count();
    assertThat(transactions() - before).isLessThanOrEqualTo(commits + SPARE_TRANSACTIONS);
  }

  @Test
  void callsThatWaitForGpusHoldUpNoOtherTask() {
    createMachines(200, 64);
    createGpus(200, 1);
    placeAll(200, i -> task("busy/" + i, 1).alsoOnMachine(GPU));

    othersPassThoseThatWait(300, i -> task("gpu/" + i, 1).alsoOnMachine(GPU));
  }

  @Test
  void callsThatWaitForAQuotaNeitherPollNorHoldUpOtherTasks() {
    createMachines(1_500, 8);
    createQuota(1);
    place(charged(task("holder", 1)));

    othersPassThoseThatWait(60_000, i -> charged(task("poor/" + i, 1)));
  }

  @Test
  void callsThatWaitForOneMachineHoldUpNoOtherTask() {
    createMachines(1_500, 8);
    Key special = node(0);
    place(task("holder", 8).on(special));

    othersPassThoseThatWait(20_000, i -> task("picky/" + i, 1).where(special::equals));
  }

  /** Other tasks start and end meanwhile, and only they cause transactions. */
  private void othersPassThoseThatWait(int count, IntFunction<PlacementRequest> blocked) {
    long before = transactions();
    List<CompletableFuture<PlacementResult>> calls = submit(count, PATIENT, blocked);
    awaitWaiting(count);

    int others = 50;
    for (int i = 0; i < others; i++) {
      place(task("other", 1));
      end("other");
    }

    assertThat(transactions() - before).isLessThanOrEqualTo(2 * others + SPARE_TRANSACTIONS);
    assertThat(calls.stream().filter(CompletableFuture::isDone)).isEmpty();
    assertThat(waiting().total()).isEqualTo(count);
  }

  @Test
  void eachSlotThatIsFreedGoesToOneOfManyReservingCalls() {
    int machines = 2_000;
    createMachines(machines, 1);
    commitEach(
        machines,
        (old, i) ->
            old.allocate(Key.of("task/old/" + i), Value.of(""), Demand.of(cpu(1), node(i))));
    long before = transactions();
    var calls = submit(machines, RESERVING, i -> task("new/" + i, 1));
    awaitPools(pools -> pools.stream().allMatch(Pool::isReserved));
    assertThat(transactions() - before).as("they share transactions").isLessThan(machines / 2);

    int freed = 200;
    IntStream.range(0, freed).forEach(i -> end("old/" + i));

    await().until(() -> placer.pending() == machines - freed);
    assertThat(keys("task/new/")).hasSize(freed);
    assertThat(calls.stream().filter(CompletableFuture::isCompletedExceptionally)).isEmpty();
  }
}
