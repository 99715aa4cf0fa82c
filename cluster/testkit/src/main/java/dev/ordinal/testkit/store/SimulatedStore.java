package dev.ordinal.testkit.store;

import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.state.LeaseBounds;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.SimulatedProcess;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** A store in a simulation: its clients, and the faults that they can meet. */
public final class SimulatedStore {

  /** Only a name. No socket is opened. */
  static final String ADDRESS = "simulated.invalid:1";

  private final EventLoop loop;
  private final SimulatedLog log;
  private final StoreService service;
  private final Map<SimulatedProcess, StoreLink> links = new LinkedHashMap<>();

  public SimulatedStore(EventLoop loop) {
    this.loop = loop;
    this.log =
        new SimulatedLog(
            loop, () -> links.values().stream().flatMap(StoreLink::renewable).toList());
    this.service = new StoreService(loop, log);
  }

  /** A real client that runs in {@code process}, and ends with it. */
  public OrdinalClient client(SimulatedProcess process) {
    if (!links.containsKey(process)) {
      links.put(process, new StoreLink(loop, process, service));
      process.onKill(() -> Objects.requireNonNull(links.remove(process)).resetCalls());
    }
    return OrdinalClient.builder(List.of(ADDRESS))
        .name(process.name())
        .tls(null)
        .token(null)
        .build(new SimulatedTransport(link(process).orElseThrow(), new SerialQueue(process)));
  }

  /** Empty for a process that has ended, so that faults do nothing to it. */
  private Optional<StoreLink> link(SimulatedProcess process) {
    return Optional.ofNullable(links.get(process));
  }

  /** Calls {@code listener} with each record, at the moment of its commit. It must not block. */
  public void onCommit(Consumer<JournalRecord> listener) {
    log.onCommit(listener);
  }

  public long lastOrder() {
    return log.lastOrder();
  }

  /** The hash of all records, in hexadecimal. */
  public String digest() {
    return log.journal().head().order().digest().toString();
  }

  /** Breaks all calls, and lets {@code duration} pass until the next leader takes writes. */
  public void loseLeader(Duration duration) {
    log.loseLeader(duration);
    links.values().forEach(StoreLink::resetCalls);
  }

  /** Loses all messages between the process and the store, without telling either. */
  public void cutOff(SimulatedProcess process, Duration duration) {
    link(process).ifPresent(link -> link.cutOff(duration));
  }

  /** Commits the next transaction of the process, and loses the answer. Its client asks again. */
  public void loseNextAnswer(SimulatedProcess process) {
    loseNextAnswer(process, Duration.ZERO);
  }

  /** The same, and cuts it off then. After the client's timeout, the outcome is unknown. */
  public void loseNextAnswer(SimulatedProcess process, Duration thenCutOff) {
    link(process).ifPresent(link -> link.loseNextAnswer(thenCutOff));
  }

  /** Holds back all news for the mirrors and subscriptions of the process. */
  public void delayMirrors(SimulatedProcess process, Duration duration) {
    link(process).ifPresent(link -> link.delayMirrors(duration));
  }

  /** Lets others take all leases that are left, for {@code duration}. */
  public void takeAllLeases(Duration duration) {
    List<Command> grants =
        LongStream.rangeClosed(1, LeaseBounds.LEASES_MAX)
            .<Command>mapToObj(lease -> new Command.GrantLease(lease, duration.toMillis()))
            .toList();
    var _ = log.journal().apply(log.journal().head().slot().slot() + 1, Digest.START, grants, 0);
  }

  /** Ends the leases of the process. It learns of that with its next keep-alive. */
  public void expireLeases(SimulatedProcess process) {
    loop.markActive();
    link(process)
        .ifPresent(
            link -> link.leases().forEach(lease -> log.apply(new Command.RevokeLease(lease))));
  }
}
