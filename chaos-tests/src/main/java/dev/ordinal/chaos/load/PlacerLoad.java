package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.SeenRequest;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.workload.PlacerWork;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.simulation.conditions.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The clients of the placer, and a rival scheduler that allocates from the same pools. */
final class PlacerLoad implements Callable<@Nullable Void> {
  private static final int STREAMS = 3;
  private static final long REST_MILLIS_MAX = 60;

  private final LoadContext context;
  private final Chance chance;
  private final Queue<SeenRequest> toEnd = new ConcurrentLinkedQueue<>();

  /** The work of one thread. */
  private interface Part {
    void run() throws InterruptedException;
  }

  PlacerLoad(LoadContext context, Chance chance) {
    this.context = context;
    this.chance = chance;
  }

  @Override
  public @Nullable Void call() throws InterruptedException, ExecutionException {
    try (OrdinalClient client = ClientProfile.PATIENT.connect(context.addresses())) {
      Told told;
      do {
        told = commit(client, PlacerWork.setUp());
      } while (!(told instanceof Told.Committed || told instanceof Told.Refused)
          && context.rest(chance, REST_MILLIS_MAX));
      run(client);
    }
    return null;
  }

  private void run(OrdinalClient client) throws InterruptedException, ExecutionException {
    List<PlacerCaller> callers =
        IntStream.rangeClosed(1, STREAMS)
            .mapToObj(number -> new PlacerCaller(number, client, context))
            .toList();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<@Nullable Void>> running = new ArrayList<>();
      for (PlacerCaller caller : callers) {
        Chance own = chance.split();
        running.add(start(threads, () -> caller.run(own, toEnd::add)));
      }
      running.add(start(threads, new PlacerLine(client, callers, context, chance.split())::run));
      compete(client);
      for (Future<@Nullable Void> each : running) {
        each.get();
      }
    } finally {
      callers.forEach(PlacerCaller::close);
    }
  }

  private static Future<@Nullable Void> start(ExecutorService threads, Part part) {
    return threads.<@Nullable Void>submit(() -> {
      part.run();
      return null;
    });
  }

  private void compete(OrdinalClient client) throws InterruptedException {
    while (context.rest(chance, REST_MILLIS_MAX)) {
      SeenRequest unwanted = toEnd.peek();
      if (unwanted == null) {
        Told _ = commit(client, PlacerWork.rivalry(chance));
      } else if (commit(client, PlacerWork.end(unwanted)) instanceof Told.Committed) {
        toEnd.remove();
      }
    }
  }

  static Told commit(OrdinalClient client, SeenTransaction transaction) {
    return ClientTerms.told(
        client.commit(ClientTerms.transaction(transaction, HistoryId.ANY).build()));
  }
}
