package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.core.Settings;
import dev.ordinal.consensus.core.Timing;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.consensus.log.Opened;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import org.awaitility.Awaitility;

/** Three replicas of one group in this process, each over a log of its own. */
final class Cluster implements AutoCloseable {
  static final List<Integer> MEMBERS = List.of(1, 2, 3);
  static final Configuration CONFIGURATION = Configuration.ofMajorities(1, MEMBERS);

  private final IntFunction<Opened> disks;
  private final DriverSettings settings;
  private final MemoryNetwork network = new MemoryNetwork();
  private final Map<Integer, Machine> machines = new TreeMap<>();
  private final Map<Integer, Running> running = new TreeMap<>();
  private final Map<Long, CompletableFuture<RequestAnswer>> waiting = new ConcurrentHashMap<>();
  private final AtomicLong tickets = new AtomicLong();
  private final List<Throwable> halts = new CopyOnWriteArrayList<>();

  private record Running(ReplicaDriver driver, LogStore log) {}

  /** {@code disks} opens a member's log, each time it starts. */
  Cluster(IntFunction<Opened> disks, DriverSettings settings) {
    this(disks, settings, MEMBERS);
  }

  Cluster(IntFunction<Opened> disks, DriverSettings settings, List<Integer> members) {
    this.disks = disks;
    this.settings = settings;
    for (int member : members) {
      machines.put(member, new Machine(this::committed));
      start(member);
    }
  }

  /** A pause of this process must not cost the leader its place. */
  private static final Settings CALM = Settings.DEFAULT.withTiming(new Timing(5, 100, 150, 10, 0));

  void start(int member) {
    switch (disks.apply(member)) {
      case Opened.Clean(LogStore log, RecoveredState recovered) -> start(member, log, recovered);
      case Opened.Torn(LogStore log, RecoveredState recovered, _) -> start(member, log, recovered);
      case Opened.Damaged(String reason) -> throw new AssertionError(reason);
    }
  }

  private void start(int self, LogStore log, RecoveredState recovered) {
    Member member = new Member(self, new Incarnation(0, self), CALM);
    DriverContext context =
        new DriverContext(
            log,
            network.transport(self),
            machine(self),
            new WholeLog(),
            this::answer,
            _ -> {},
            (_, failure) -> halts.add(failure));
    running.put(self, new Running(ReplicaDriver.start(member, recovered, context, settings), log));
  }

  void stop(int member) {
    network.disconnect(member);
    Running stopped = running.remove(member);
    if (stopped != null) {
      stopped.driver.close();
      stopped.log.close();
    }
  }

  /** The state machine is lost with its disk: it must be fed from the log again. */
  void forgetState(int member) {
    machines.put(member, new Machine(this::committed));
  }

  Machine machine(int member) {
    return machines.computeIfAbsent(member, _ -> new Machine(this::committed));
  }

  ReplicaDriver driver(int member) {
    Running found = running.get(member);
    if (found == null) {
      throw new IllegalStateException("replica " + member + " does not run");
    }
    return found.driver;
  }

  /**
   * Waits for a leader that every running replica follows. When two replicas campaign at once, the
   * first to be elected can still be deposed by the other's higher ballot.
   */
  int awaitLeader() {
    return Awaitility.await()
        .until(
            () -> running.keySet().stream().filter(this::leadsAll).findFirst().orElse(0),
            leader -> leader != 0);
  }

  private boolean leadsAll(int member) {
    return running.keySet().stream().allMatch(other -> driver(other).view().leader() == member)
        && driver(member).view().role() == ReplicaView.Role.LEADER;
  }

  /**
   * Proposes at {@code member}; completes with a verdict, or with {@link #COMMITTED} once applied.
   */
  CompletableFuture<RequestAnswer> propose(int member, Payload command) {
    return ask(
        ticket -> driver(member).propose(List.of(new Event.Proposed(ticket, List.of(command)))));
  }

  CompletableFuture<RequestAnswer> read(int member) {
    return ask(ticket -> driver(member).read(ticket, Duration.ofSeconds(20)));
  }

  CompletableFuture<RequestAnswer> reconfigure(int member, Configuration next) {
    return ask(ticket -> driver(member).reconfigure(ticket, next, false));
  }

  private CompletableFuture<RequestAnswer> ask(LongConsumer question) {
    long ticket = tickets.incrementAndGet();
    CompletableFuture<RequestAnswer> answer = new CompletableFuture<>();
    waiting.put(ticket, answer);
    question.accept(ticket);
    return answer;
  }

  /** Commits {@code count} commands through the leader, at most {@code inFlight} at once. */
  void commit(int leader, int from, int count, int inFlight) {
    List<CompletableFuture<RequestAnswer>> open = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      open.add(propose(leader, command(from + i)));
      if (open.size() == inFlight) {
        open.forEach(Cluster::requireCommitted);
        open.clear();
      }
    }
    open.forEach(Cluster::requireCommitted);
  }

  private static void requireCommitted(CompletableFuture<RequestAnswer> answer) {
    RequestAnswer verdict = answer.orTimeout(2, TimeUnit.MINUTES).join();
    if (!verdict.equals(COMMITTED)) {
      throw new AssertionError("not committed: " + verdict);
    }
  }

  /** Stands for "applied" among the verdicts. */
  static final RequestAnswer COMMITTED = new RequestAnswer.ReadableAt(0, 0);

  static Payload command(int number) {
    return Payload.wrap(ByteBuffer.allocate(100).putInt(number).array());
  }

  private void committed(long ticket) {
    answer(ticket, COMMITTED);
  }

  private void answer(long ticket, RequestAnswer verdict) {
    CompletableFuture<RequestAnswer> caller = waiting.remove(ticket);
    if (caller == null) {
      halts.add(new AssertionError("ticket " + ticket + " was answered twice: " + verdict));
    } else {
      caller.complete(verdict);
    }
  }

  List<Throwable> halts() {
    return halts;
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(this::stop);
    network.close();
  }
}
