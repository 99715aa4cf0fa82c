package dev.ordinal.chaos.load;

import static java.util.stream.Collectors.joining;

import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A scheduler with a process of its own, which can be killed: places tasks, several gangs at a
 * time, and prints a line for each answer. Which gangs it asks for is known beforehand: {@link
 * Workload#gang} of its number and 1, 2, 3, …
 */
public final class MortalScheduler {
  /** This many gangs, or fewer, are without an answer at any time. */
  static final int UNDER_WAY_MAX = 8;

  /** Whoever forgets to kill it is not bothered for ever. */
  private static final long LIFE_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  private static final String COMMITTED = "committed ";
  private static final String REFUSED = "refused ";
  private static final String DROPPED = "dropped";
  private static final String UNKNOWN = "unknown";

  private MortalScheduler() {}

  /** Takes the number of a client, and addresses of replicas. */
  public static void main(String[] arguments) throws InterruptedException {
    int client = Integer.parseInt(arguments[0]);
    OrdinalClient store = OrdinalClient.connect(List.of(arguments).subList(1, arguments.length));
    Semaphore room = new Semaphore(UNDER_WAY_MAX);
    long end = System.nanoTime() + LIFE_NANOS_MAX;
    for (int gang = 1; room.tryAcquire(end - System.nanoTime(), TimeUnit.NANOSECONDS); gang++) {
      SeenTransaction transaction = Workload.gang(client, gang);
      var _ =
          store
              .commitAsync(ClientTerms.transaction(transaction, HistoryId.ANY).build())
              .thenAccept(outcome -> say(transaction.id(), outcome))
              .whenComplete((_, _) -> room.release());
    }
    Runtime.getRuntime().halt(1);
  }

  private static void say(String id, Outcome outcome) {
    String told =
        switch (ClientTerms.told(outcome)) {
          case Told.Committed(long order, List<Integer> ways, _) ->
              COMMITTED + order + ways.stream().map(way -> " " + way).collect(joining());
          case Told.Refused(long order) -> REFUSED + order;
          case Told.Dropped() -> DROPPED;
          case Told.Unknown() -> UNKNOWN;
        };
    System.out.println(id + " " + told);
  }

  /** What the line of an answer says, without the ID. */
  static Told told(String text) {
    if (text.startsWith(COMMITTED)) {
      List<String> numbers = List.of(text.substring(COMMITTED.length()).split(" "));
      return new Told.Committed(
          Long.parseLong(numbers.getFirst()),
          numbers.stream().skip(1).map(Integer::valueOf).toList());
    } else if (text.startsWith(REFUSED)) {
      return new Told.Refused(Long.parseLong(text.substring(REFUSED.length())));
    }
    return text.equals(DROPPED) ? new Told.Dropped() : new Told.Unknown();
  }
}
