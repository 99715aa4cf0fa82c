package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.PoolJudge;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Clients that only follow the store, each with a subscription, a mirror and a pool watch. They
 * never ask for a current view, because that would move them to the leader.
 */
public final class Views implements AutoCloseable {
  /** Each client begins at a random replica. With this many, a replica rarely has none. */
  private static final int CLIENTS_PER_REPLICA = 3;

  private static final List<Key> PREFIXES = List.of(Key.of(PoolJudge.POOLS + "node/"));

  private final List<OrdinalClient> clients = new ArrayList<>();
  private final List<View> views = new ArrayList<>();

  private record View(String name, LongSupplier order) {}

  /** Follows the store at {@code addresses}. The subscriptions begin after {@code order}. */
  public Views(List<String> addresses, long order) {
    for (int number = 1; number <= CLIENTS_PER_REPLICA * addresses.size(); number++) {
      OrdinalClient client = OrdinalClient.builder(addresses).name("views").build();
      clients.add(client);
      Progress progress = new Progress(new AtomicLong());
      Subscription _ = client.subscribe(OrderId.of(order), PREFIXES, progress);
      Mirror mirror = client.mirror(PREFIXES);
      PoolWatch watch = client.watchPools(PREFIXES);
      String owner = " of client " + number;
      views.add(new View("the subscription" + owner, progress.order()::get));
      views.add(new View("the mirror" + owner, () -> mirror.peek().order().value()));
      views.add(new View("the pool watch" + owner, () -> watch.peek().order().value()));
    }
  }

  /** Names the views that have not reached {@code order}. */
  public List<String> behind(long order) {
    return views.stream().filter(view -> view.order.getAsLong() < order).map(View::name).toList();
  }

  /** Whether every client gets an answer to a linearizable read. */
  public boolean canRead() {
    try {
      return clients.stream().allMatch(client -> client.snapshot().order().value() > 0);
    } catch (OrdinalException unanswered) {
      return false;
    }
  }

  @Override
  public void close() {
    clients.forEach(OrdinalClient::close);
  }

  private record Progress(AtomicLong order) implements Subscription.Handler {
    @Override
    public void accept(JournalRecord record) {
      onProgress(record.order());
    }

    @Override
    public void onProgress(OrderId through) {
      order.set(through.value());
    }
  }
}
