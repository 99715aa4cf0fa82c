package dev.ordinal.console.source;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.console.view.ReplicaLine;
import dev.ordinal.console.view.StoreSample;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks every replica for its status, and remembers the rates of the last minutes. */
public final class StoreMonitor {
  /** For the status of one replica. */
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private static final Duration HISTORY = Duration.ofMinutes(10);

  private final OrdinalClient client;
  private final Deque<StoreSample.Rates> rates = new ArrayDeque<>();
  private final CompletableFuture<Boolean> sampled = new CompletableFuture<>();
  private volatile StoreSample last = new StoreSample(0, List.of());

  private volatile Optional<ReplicaStatus> lastHealth = Optional.empty();

  /** The node of each address: the given ones at first, and then the members. */
  private Map<String, Integer> members = new LinkedHashMap<>();

  StoreMonitor(OrdinalClient client, List<String> store) {
    this.client = client;
    store.forEach(address -> members.put(address, 0));
  }

  /** The latest sample. It waits for the first one. */
  public StoreSample last() {
    boolean _ = sampled.join();
    return last;
  }

  /** The health in the latest sample that any replica has answered. */
  public Optional<ReplicaStatus> lastHealth() {
    return lastHealth;
  }

  /** The oldest first. */
  public synchronized List<StoreSample.Rates> rates() {
    return List.copyOf(rates);
  }

  /** Takes a sample. For one thread. */
  void sample() {
    StoreSample now = askAll();
    Map<String, Integer> named = membersIn(now);
    if (!named.isEmpty() && !named.equals(members)) {
      Map<String, Integer> asked = members;
      members = named;
      now =
          named.keySet().equals(asked.keySet())
                  && now.replicas().stream().allMatch(each -> each.node() != 0)
              ? now
              : askAll();
    }
    if (sampled.isDone()) {
      remember(now.since(last));
    }
    if (now.isAnswered()) {
      lastHealth = now.health();
    }
    last = now;
    sampled.complete(true);
  }

  /** A member that has answered keeps its address, which may be a proxy's or a tunnel's. */
  private static Map<String, Integer> membersIn(StoreSample sample) {
    Map<Integer, String> answered = new HashMap<>();
    sample.replicas().stream()
        .filter(replica -> replica.node() != 0)
        .forEach(replica -> answered.put(replica.node(), replica.address()));
    Map<String, Integer> named = new LinkedHashMap<>();
    sample.replicas().stream()
        .max(
            Comparator.comparing(ReplicaLine::leads)
                .thenComparingLong(ReplicaLine::order)
                .thenComparing(replica -> replica.status() != null))
        .map(ReplicaLine::status)
        .stream()
        .flatMap(status -> status.members().stream())
        .forEach(member ->
            named.put(answered.getOrDefault(member.node(), member.address()), member.node()));
    return named;
  }

  private synchronized void remember(StoreSample.Rates next) {
    rates.addLast(next);
    rates.removeIf(each -> Math.abs(next.millis() - each.millis()) > HISTORY.toMillis());
  }

  private StoreSample askAll() {
    long millis = System.currentTimeMillis();
    List<CompletableFuture<ReplicaLine>> answers =
        members.entrySet().stream().map(each -> askInTime(each.getValue(), each.getKey())).toList();
    return new StoreSample(
        millis,
        answers.stream()
            .map(CompletableFuture::join)
            .sorted(Comparator.comparingInt(ReplicaLine::node))
            .toList());
  }

  private CompletableFuture<ReplicaLine> askInTime(int node, String address) {
    String silent = "%s did not answer within %d s".formatted(address, TIMEOUT.toSeconds());
    return CompletableFuture.supplyAsync(() -> ask(node, address), Thread::startVirtualThread)
        .completeOnTimeout(
            new ReplicaLine(node, address, null, silent),
            TIMEOUT.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  private ReplicaLine ask(int node, String address) {
    try {
      ReplicaStatus status = client.admin().status(address);
      return new ReplicaLine(status.node(), address, status, null);
    } catch (OrdinalException | IllegalArgumentException e) {
      return new ReplicaLine(node, address, null, e.getMessage());
    }
  }
}
