package dev.ordinal.chaos.load;

import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.history.AppendJudge;
import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.workload.ClientPlan;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.simulation.conditions.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Runs the part of the {@link Workload} that etcd's API can express: registers, lists, rooms and
 * leased notes, with watches. Only the journal for the judges is read through the native API.
 */
public final class EtcdLoad implements RecordedLoad {
  private static final List<Range> WATCHED =
      List.of(
          Workload.KEYS, Range.under(AppendJudge.LISTS), Range.under("note/"), Range.of("note/1"));

  private static final int LEASE_HOLDERS = 2;
  private static final int LAST_READER = 0;

  private final LoadContext context;
  private final EtcdMembers members;
  private final EtcdLoadClient lastReader;
  private final List<EtcdWatcher> watchers = new ArrayList<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<@Nullable Void>> running = new ArrayList<>();

  /**
   * Starts {@code clients} clients on a store that nobody else uses.
   *
   * @param addresses of the native API
   * @param endpoints of etcd's API, without TLS
   */
  public EtcdLoad(List<String> addresses, List<String> endpoints, int clients, long seed) {
    Chance chance = Chance.of(seed);
    context =
        new LoadContext(
            addresses,
            new Workload(chance.split(), () -> false),
            new Recorder(),
            new CountDownLatch(1));
    members = new EtcdMembers(endpoints);
    lastReader = new EtcdLoadClient(LAST_READER, context, members, chance.split());
    int number = LAST_READER;
    for (int i = 0; i < clients; i++) {
      run(new EtcdLoadClient(++number, context, members, chance.split()));
    }
    for (int i = 0; i < LEASE_HOLDERS; i++) {
      run(new EtcdLeaseHolder(++number, context, members, chance.split()));
    }
    for (Range range : WATCHED) {
      EtcdWatcher watcher = new EtcdWatcher(++number, range, members, chance.split());
      watchers.add(watcher);
      run(() -> {
        watcher.follow(context);
        return null;
      });
    }
  }

  private void run(Callable<@Nullable Void> task) {
    running.add(threads.submit(task));
  }

  @Override
  public long acknowledged() {
    return context.recorder().acknowledged();
  }

  @Override
  public long lastAcknowledged() {
    return context.recorder().lastAcknowledged();
  }

  @Override
  public History finish() {
    end();
    for (Future<?> each : running) {
      if (each.state() != Future.State.SUCCESS) {
        throw new IllegalStateException(
            "a client failed: " + each.exceptionNow(), each.exceptionNow());
      }
    }
    read(context.workload().lastRead());
    long last =
        read(new ClientPlan(ClientPlan.Freshness.CURRENT, List.of(Workload.KEYS), ClientPlan.LOOK))
            .reading()
            .order();
    try {
      for (EtcdWatcher watcher : watchers) {
        watcher.finish(last);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the watchers caught up", e);
    }
    List<JournalEntry> journal =
        journalThrough(watchers.stream().mapToLong(EtcdWatcher::through).max().orElse(last));
    return context
        .recorder()
        .history(journal, watchers.stream().map(it -> it.heard(journal)).toList());
  }

  /** It tries several replicas, because one may have been removed. */
  private SeenOperation.Read read(ClientPlan plan) {
    return Objects.requireNonNull(
        await("an answer after all faults were removed")
            .atMost(Duration.ofMinutes(1))
            .until(() -> lastReader.read(plan), Objects::nonNull));
  }

  private List<JournalEntry> journalThrough(long order) {
    try (OrdinalClient client = ClientProfile.PATIENT.connect(context.addresses())) {
      Subscriber journal = new Subscriber(LAST_READER, Subscriber.EVERYTHING, List.of(client));
      return journal.finish(order).entries().stream().map(EtcdTerms::entry).toList();
    }
  }

  @Override
  public History unfinished() {
    end();
    return context.recorder().history(List.of(), List.of());
  }

  @Override
  public List<String> disagreements(List<String> addresses, History history) {
    return Agreement.findings(addresses, OrderId.of(history.journal().size()));
  }

  private void end() {
    context.end().countDown();
    threads.close();
  }

  @Override
  public void close() {
    end();
    members.close();
  }
}
