package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.AppendJudge;
import dev.ordinal.chaos.history.ClientRole;
import dev.ordinal.chaos.history.Heard;
import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.PoolJudge;
import dev.ordinal.chaos.history.RegisterJudge;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.workload.ClientPlan;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.simulation.conditions.Chance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Real clients that use a store and write down what they are told, for the judges. The store is
 * used by nobody else, and keeps its whole journal.
 */
public final class Load implements RecordedLoad {
  /** By prefix; each is followed by one who stays and one who moves. */
  private static final List<String> FOLLOWED =
      List.of(Subscriber.EVERYTHING, AppendJudge.LISTS, "note/");

  /**
   * The prefixes of each partial mirror. The first has only the earliest lists. The second has only
   * a part of room 2, which transactions read as one range.
   */
  private static final List<List<String>> MIRRORED =
      List.of(
          List.of(RegisterJudge.REGISTERS, AppendJudge.LISTS + "00000", "room/1/", PoolJudge.POOLS),
          List.of(AppendJudge.LISTS, "room/2/1", "task/", PoolJudge.POOLS + "node/"));

  private static final int LEASE_HOLDERS = 2;
  private static final int LOCKS = 40;

  /** Reads what there is in the end. */
  private static final int LAST_READER = 0;

  private final LoadContext context;
  private final LoadClient lastReader;
  private final List<LoadClient> clients = new ArrayList<>();
  private final List<DrivenClient> drivenClients = new ArrayList<>();
  private final List<Subscriber> subscribers = new ArrayList<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<@Nullable Void>> running = new ArrayList<>();

  /** That of the last client. */
  private int number = LAST_READER;

  private Load(LoadContext context, Chance chance) {
    this.context = context;
    this.lastReader = new LoadClient(LAST_READER, context, chance.split());
  }

  /**
   * Clients 1 to {@code clients} use the store at {@code addresses} from now on; {@code seed} draws
   * what they do.
   */
  public static Load start(List<String> addresses, int clients, long seed) {
    Chance chance = Chance.of(seed);
    Workload workload = new Workload(chance.split(), () -> true);
    Load load =
        new Load(
            new LoadContext(addresses, workload, new Recorder(), new CountDownLatch(1)), chance);
    load.begin(clients, chance);
    HolderLister lister = new HolderLister(++load.number, load.context, chance.split());
    load.run(() -> {
      lister.run();
      return null;
    });
    load.run(new PlacerLoad(load.context, chance.split()));
    return load;
  }

  /**
   * The same with {@code clients} processes of a driver. One Java client competes with them, beside
   * the usual subscribers, mirrors, watches and holders of leases.
   */
  public static Load withDriver(
      ClientDriver driver, List<String> addresses, int clients, long seed) {
    Load load = start(addresses, 1, seed);
    Chance chance = Chance.of(~seed);
    try {
      for (int i = 0; i < clients; i++) {
        load.addDriven(driver, i, chance.split());
      }
    } catch (IllegalStateException failure) {
      load.close();
      throw failure;
    }
    load.drivenClients.forEach(load::run);
    return load;
  }

  private void addDriven(ClientDriver driver, int index, Chance chance) {
    List<DrivenClient.Kind> kinds = List.of(DrivenClient.Kind.values());
    DrivenClient.Kind kind = kinds.get(index % kinds.size());
    boolean hasMirror = kind == DrivenClient.Kind.MIRRORING;
    drivenClients.add(
        new DrivenClient(
            hasMirror ? nextNumber(ClientRole.PARTIAL_MIRROR) : ++number,
            kind,
            hasMirror ? chance.pick(MIRRORED) : List.of(),
            context,
            chance,
            new DriverProcess(driver)));
  }

  private void begin(int count, Chance chance) {
    for (int i = 0; i < count; i++) {
      LoadClient client = new LoadClient(++number, context, chance.split());
      clients.add(client);
      run(client);
    }
    List<OrdinalClient> doors = clients.stream().map(LoadClient::client).toList();
    for (String prefix : FOLLOWED) {
      for (boolean restless : new boolean[] {false, true}) {
        Subscriber subscriber = new Subscriber(++number, prefix, doors);
        Chance own = chance.split();
        subscribers.add(subscriber);
        run(() -> {
          subscriber.follow(context, own, restless);
          return null;
        });
      }
    }
    for (int i = 0; i < LEASE_HOLDERS; i++) {
      run(new LeaseHolder(++number, context, chance.split()));
    }
    for (List<String> prefixes : MIRRORED) {
      run(
          new MirrorClient(
              nextNumber(ClientRole.PARTIAL_MIRROR), prefixes, context, chance.split()));
    }
    for (boolean waits : new boolean[] {false, true}) {
      run(new PoolWatchClient(nextNumber(ClientRole.POOL_WATCH), waits, context, chance.split()));
    }
  }

  private int nextNumber(ClientRole role) {
    context.recorder().assign(++number, role);
    return number;
  }

  private void run(Callable<@Nullable Void> task) {
    running.add(threads.submit(task));
  }

  /**
   * Lets {@code count} more schedulers place tasks, each a process of its own, and kills them in
   * the middle of it. Answers how many commits they had been told of.
   *
   * @param addresses where replicas are now
   * @throws IllegalStateException if one ended by itself
   */
  public long killSchedulers(int count, List<String> addresses) throws IOException {
    List<KilledScheduler> schedulers = new ArrayList<>();
    long told = 0;
    try {
      for (int i = 0; i < count; i++) {
        schedulers.add(new KilledScheduler(nextNumber(ClientRole.KILLED_SCHEDULER), addresses));
      }
      for (KilledScheduler scheduler : schedulers) {
        List<SeenOperation> operations = scheduler.kill();
        operations.forEach(context.recorder()::did);
        told += operations.stream().filter(Load::isAcknowledged).count();
      }
    } finally {
      schedulers.forEach(KilledScheduler::close);
    }
    return told;
  }

  /** One more client wants all locks, one after the other. */
  public void takeLocks() {
    LoadClient client = new LoadClient(++number, context, Chance.of(number), ClientProfile.PATIENT);
    clients.add(client);
    for (int lock = 1; lock <= LOCKS; lock++) {
      client.commit(Workload.lock(lock), null);
    }
  }

  private static boolean isAcknowledged(SeenOperation operation) {
    return operation instanceof SeenOperation.Commit commit
        && commit.outcome() instanceof Told.Committed;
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
    clients.forEach(client -> client.settle(lastReader.client()));
    read(context.workload().lastRead());
    ClientPlan everything =
        new ClientPlan(ClientPlan.Freshness.CURRENT, List.of(Workload.KEYS), ClientPlan.LOOK);
    long last = read(everything).reading().order();
    List<Heard> heard = new ArrayList<>();
    subscribers.forEach(each -> heard.add(each.finish(last)));
    drivenClients.forEach(each -> each.finish(last).ifPresent(heard::add));
    long known = heard.stream().mapToLong(Heard::through).max().orElse(last);
    Subscriber journal =
        new Subscriber(LAST_READER, Subscriber.EVERYTHING, List.of(lastReader.client()));
    return context.recorder().history(journal.finish(known).entries(), heard);
  }

  @Override
  public History unfinished() {
    end();
    clients.forEach(LoadClient::leaveInDoubt);
    return context.recorder().history(List.of(), List.of());
  }

  @Override
  public List<String> disagreements(List<String> addresses, History history) {
    return Agreement.findings(addresses, history);
  }

  private SeenOperation.Read read(ClientPlan plan) {
    SeenOperation.Read read = lastReader.read(plan);
    if (read == null) {
      throw new IllegalStateException("the store does not answer when everything is over");
    }
    return read;
  }

  private void end() {
    context.end().countDown();
    threads.close();
  }

  @Override
  public void close() {
    end();
    clients.forEach(LoadClient::close);
    drivenClients.forEach(DrivenClient::close);
    lastReader.close();
  }
}
