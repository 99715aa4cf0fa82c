package dev.ordinal.server.metrics;

import com.google.common.collect.Streams;
import com.google.common.io.Files;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.driver.DriverFigures;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.backup.BackupHolds;
import dev.ordinal.journal.retention.Hold;
import dev.ordinal.journal.settings.LastBackup;
import dev.ordinal.journal.state.Head;
import dev.ordinal.server.backlog.Dropped;
import dev.ordinal.server.disk.WriteGate;
import dev.ordinal.server.health.Health;
import dev.ordinal.server.memory.Ledger;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.quota.DiskSpace;
import dev.ordinal.server.replica.Admission;
import dev.ordinal.server.replica.CommitCounters;
import dev.ordinal.server.replica.RefusalKind;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.status.ReplicaFacts;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The meters of one replica. All are read at scrape time. */
final class ReplicaMeters {
  private static final double MILLIS_PER_SECOND = Duration.ofSeconds(1).toMillis();
  private static final double NANOS_PER_SECOND = Duration.ofSeconds(1).toNanos();

  private final StoreReplica replica;
  private final ReplicaFacts facts;
  private final MeterRegistry registry;
  private final MultiGauge lag;
  private final MultiGauge applyLag;
  private final MultiGauge silence;
  private final PoolMeters pools;

  ReplicaMeters(
      MeterRegistry registry, StoreReplica replica, ReplicaFacts facts, Outbound outbound) {
    this.registry = registry;
    this.replica = replica;
    this.facts = facts;
    lag =
        ofMembers(
            "ordinal.member.lag",
            "slots",
            "Slots in the leader's log that the member has not acknowledged");
    applyLag =
        ofMembers(
            "ordinal.member.apply.lag",
            "slots",
            "Decided slots that the member has not reported as applied");
    silence =
        ofMembers(
            "ordinal.member.silence", "seconds", "Time since the member last answered a heartbeat");
    pools = new PoolMeters(registry, facts.config().poolMetrics());
    LogStore log = facts.folder().log();
    leadership();
    slots(log, replica.journal());
    progress(facts.health());
    orders(replica.journal());
    index(replica.journal());
    counts(replica.counts());
    log(log);
    threads();
    stages(log);
    outbound(outbound);
    room(log);
    quota(facts.gate());
    backups(replica.journal(), facts.gate());
  }

  /** Members and pools come and go, so their gauges are made anew each time. */
  void refresh() {
    ReplicaView view = replica.consensus();
    double tick = facts.config().consensus().tick().toNanos() / NANOS_PER_SECOND;
    rows(lag, view, peer -> peer.matched() < 0 ? Double.NaN : view.length() - peer.matched());
    rows(applyLag, view, peer -> Math.max(0, view.decided() - peer.applied()));
    rows(silence, view, peer -> peer.silentTicks() * tick);
    pools.refresh(replica.journal().reader());
  }

  Readiness readiness() {
    return Readiness.of(
        replica.consensus(),
        replica.progress().slots().value(),
        facts.peers().refusal(),
        facts.health().get().stall());
  }

  private void leadership() {
    ofView(
        "ordinal.leader.node", "The ID of the leader, or 0 if none is known", ReplicaView::leader);
    for (ReplicaView.Role role : ReplicaView.Role.values()) {
      gauge(
          "ordinal.role",
          "1 for the current role of this replica, 0 for the others",
          () -> replica.consensus().role() == role ? 1 : 0,
          Tag.of("role", label(role)));
    }
    ofView(
        "ordinal.ballot.round",
        "The round of the highest promised ballot (Raft: term)",
        it -> it.promised().round());
    ofView(
        "ordinal.ballot.node",
        "The node of the highest promised ballot",
        it -> it.promised().node());
    counter(
        "ordinal.leader.changes",
        "Leader changes that this replica has seen",
        facts.leaderChanges()::getAsLong);
  }

  private void slots(LogStore log, Journal journal) {
    ofView("ordinal.slot.logged", "The last slot in the log", ReplicaView::length);
    ofView(
        "ordinal.slot.decided", "The last decided slot (Raft: commit index)", ReplicaView::decided);
    ofView(
        "ordinal.slot.heard",
        "The highest decided slot that any member has reported",
        ReplicaView::heard);
    ofHead(
        "ordinal.slot.applied",
        "The last applied slot, which reads can see",
        it -> it.slot().slot());
    gauge(
        "ordinal.slot.durable",
        "The last slot in the flushed state; a restart replays the log from here",
        journal::durableSlot);
    gauge(
        "ordinal.slot.base",
        "The last slot that was truncated from the log",
        () -> log.base().slot());
  }

  private void progress(Supplier<Health> health) {
    gauge(
        "ordinal.undecided.age.seconds",
        "How long the oldest undecided entry has been in the log; 0 if there is none",
        () -> health.get().undecided().toNanos() / NANOS_PER_SECOND);
    gauge(
        "ordinal.unapplied.age.seconds",
        "How long the oldest unapplied entry has been known to be decided; 0 if there is none",
        () -> health.get().unapplied().toNanos() / NANOS_PER_SECOND);
    gauge(
        "ordinal.stalled",
        "1 while this replica makes no progress, and serves no streams",
        () -> health.get().stall() == null ? 0 : 1);
  }

  private void orders(Journal journal) {
    ofHead("ordinal.order", "The last order ID", it -> it.order().order());
    ofHead(
        "ordinal.order.horizon",
        "The oldest order ID that a transaction's snapshot may have",
        it -> it.horizon().order());
    ofHead(
        "ordinal.order.floor",
        "The oldest order ID that can be read (etcd: compaction revision)",
        it -> it.retention().floor());
    gauge(
        "ordinal.order.collected",
        "The order ID through which old versions are garbage-collected here",
        () -> journal.collection().through());
    gauge(
        "ordinal.collect.wait.max.seconds",
        "The longest time that applying waited for a garbage collection step",
        () -> journal.collection().longestWaitNanos() / NANOS_PER_SECOND);
    gauge(
        "ordinal.clock.seconds",
        "The replicated clock, which expires leases and sessions",
        () -> journal.head().clock().millis() / MILLIS_PER_SECOND);
    ofHead("ordinal.sessions.opened", "Sessions ever opened", Head::sessionsOpened);
  }

  private void index(Journal journal) {
    gauge("ordinal.index.keys", "Keys in the index in memory", () -> journal.index().keys());
    gauge("ordinal.index.bytes", "Memory that the index has taken", () -> journal.index().bytes());
    gauge(
        "ordinal.index.max.bytes",
        "Memory that the index may take",
        () -> journal.index().bytesMax());
    gauge(
        "ordinal.index.complete",
        "1 if the index is loaded and holds all keys, so that a put reads no file",
        () -> journal.index().isComplete() ? 1 : 0);
    counter(
        "ordinal.index.misses",
        "Lookups of keys that the index could not answer",
        () -> journal.index().misses());
  }

  private void counts(CommitCounters counts) {
    counter("ordinal.commits", "Committed transactions", counts::committed);
    counter(
        "ordinal.door.repeats",
        "Retries that got their recorded outcome without entering the log",
        counts::retriesAnswered);
    for (RefusalKind kind : RefusalKind.values()) {
      Tag tag = Tag.of("kind", kind.label());
      counter(
          "ordinal.refusals",
          "Transactions that failed validation after entering the log",
          () -> counts.refused(kind),
          tag);
      counter(
          "ordinal.group.refusals",
          "Refused groups, including those of transactions that committed",
          () -> counts.refusedGroups(kind),
          tag);
      counter(
          "ordinal.door.refusals",
          "Transactions that the precheck refused before they entered the log",
          () -> counts.refusedByPrecheck(kind),
          tag);
    }
    for (CommitCounters.NotLogged reason : CommitCounters.NotLogged.values()) {
      counter(
          "ordinal.not.logged",
          "Commands that consensus rejected, or whose result it does not know",
          () -> counts.notLogged(reason),
          Tag.of("reason", label(reason)));
    }
  }

  private void log(LogStore log) {
    Admission queue = replica.admission();
    ofView(
        "ordinal.queue.commands",
        "Commands waiting to be logged",
        view -> view.queuedCommands() + queue.waitingCommands());
    gauge(
        "ordinal.queue.work.seconds",
        "Estimated time to work off the commands that wait for their turn",
        () -> queue.waitingWork().toNanos() / 1e9);
    for (Dropped reason : Dropped.values()) {
      counter(
          "ordinal.queue.dropped",
          "Commands that were refused instead of waiting longer",
          () -> queue.dropped(reason),
          Tag.of("reason", label(reason)));
    }
    ofView("ordinal.log.open.groups", "Log writes in flight", ReplicaView::openGroups);
    counter("ordinal.log.entries", "Entries appended", () -> log.figures().entries());
    counter(
        "ordinal.log.payload.bytes", "Payload of appended entries", () -> log.figures().bytes());
  }

  private void threads() {
    ofDriver("ordinal.driver.turns", "Steps of the consensus state machine", DriverFigures::turns);
    ofDriver(
        "ordinal.driver.events",
        "Events that the consensus state machine processed",
        DriverFigures::events);
    ofDriver(
        "ordinal.driver.messages.dropped",
        "Peer messages dropped because the consensus inbox was full",
        DriverFigures::messagesDropped);
    ofDriver(
        "ordinal.driver.requests.refused",
        "Client requests refused because the consensus inbox was full",
        DriverFigures::requestsRefused);
  }

  /** For the stages of a commit, the time that they keep their threads busy. */
  private void stages(LogStore log) {
    for (CommitCounters.Stage stage : CommitCounters.Stage.values()) {
      stage(label(stage), () -> replica.counts().nanos(stage));
    }
    stage("decide", () -> replica.driving().turnNanos());
    stage("log", () -> log.figures().writeNanos());
  }

  private void stage(String stage, DoubleSupplier nanos) {
    counter(
        "ordinal.stage.seconds",
        "Time that a stage of commits kept its thread busy",
        () -> nanos.getAsDouble() / NANOS_PER_SECOND,
        Tag.of("stage", stage));
  }

  private void outbound(Outbound outbound) {
    gauge("ordinal.outbound.bytes", "Reply bytes that clients have not read yet", outbound::bytes);
    gauge(
        "ordinal.outbound.waiting",
        "Replies delayed by backpressure",
        () -> outbound.scheduler().size());
    counter(
        "ordinal.outbound.given.up",
        "Calls cancelled because their clients stopped reading while others waited",
        outbound::cancelledCalls);
    Ledger memory = outbound.memory();
    gauge("ordinal.client.connections", "Open connections of clients", memory::openConnections);
    gauge(
        "ordinal.client.heap.bytes",
        "Heap held by the connections, calls and requests of clients",
        memory::heapBytes);
    counter(
        "ordinal.client.connections.shed",
        "Connections that were closed or refused to stay within the bounds of memory and files",
        memory::shed);
  }

  private void room(LogStore log) {
    bytes("ordinal.rocksdb.memory", "Native memory of RocksDB", "log", log::nativeBytes);
    bytes(
        "ordinal.rocksdb.memory",
        "Native memory of RocksDB",
        "state",
        replica.journal()::nativeBytes);
    Journal journal = replica.journal();
    bytes(
        "ordinal.heap.used",
        "Heap used by leases or sessions",
        "leases",
        () -> journal.heapUse().leaseBytes());
    bytes(
        "ordinal.heap.used",
        "Heap used by leases or sessions",
        "sessions",
        () -> journal.heapUse().sessionBytes());
    bytes(
        "ordinal.heap.max",
        "Heap limit for leases or sessions",
        "leases",
        () -> journal.heapUse().leaseBytesMax());
    bytes(
        "ordinal.heap.max",
        "Heap limit for leases or sessions",
        "sessions",
        () -> journal.heapUse().sessionBytesMax());
    gauge(
        "ordinal.pool.cache.bytes",
        "Heap used by the cache of pools",
        () -> journal.heapUse().poolCacheBytes());
    for (var part : facts.folder().parts().entrySet()) {
      bytes(
          "ordinal.disk.used",
          "Size of each part of the data directory",
          part.getKey(),
          () -> diskBytes(part.getValue()));
      gauge(
          "ordinal.disk.files",
          "Files in each part of the data directory",
          () -> (double) files(part.getValue()).count(),
          Tag.of("part", part.getKey()));
      bytes(
          "ordinal.disk.free",
          "Free space for each part of the data directory",
          part.getKey(),
          part.getValue().toFile()::getUsableSpace);
    }
  }

  private void quota(WriteGate gate) {
    gauge(
        "ordinal.quota.bytes",
        "The disk quota: the state size at which the store is full",
        () -> gate.space().quotaBytes());
    gauge(
        "ordinal.quota.used.bytes",
        "The largest state of any member",
        () -> gate.space().usedBytes());
    gauge(
        "ordinal.store.full",
        "1 while writes that add data are refused",
        () -> gate.space().level() == DiskSpace.Level.FULL ? 1 : 0);
    counter(
        "ordinal.store.full.refusals", "Transactions refused by a full store", gate::refusedCount);
    ofHead(
        "ordinal.feature.level",
        "The replicated feature level",
        it -> it.settings().level().number());
  }

  private void backups(Journal journal, WriteGate gate) {
    ofHead(
        "ordinal.backup.age.seconds",
        "Time since the last backup was complete; NaN if none is recorded, +Inf if it is damaged",
        head -> ageSeconds(head.settings().lastBackup()));
    ofHead(
        "ordinal.backup.followers",
        "Following backups that have a hold, running or not",
        BackupHolds::followers);
    ofHead(
        "ordinal.backup.order",
        "The last order ID that the last backup can restore",
        head -> head.settings().lastBackup().order());
    ofHead(
        "ordinal.backup.held.bytes",
        "The records that the slowest backup's hold keeps",
        head -> {
          Hold lowest = BackupHolds.lowest(head);
          return lowest == null ? 0 : journal.bytesAfter(lowest.order());
        });
    gauge(
        "ordinal.backup.held.limit.bytes",
        "The most that a backup's hold may keep before the leader releases it",
        () -> BackupHolds.bytesMax(gate.space().quotaBytes()));
  }

  private static double ageSeconds(LastBackup backup) {
    if (backup.completeAtMillis() == 0) {
      return backup.equals(LastBackup.NONE) ? Double.NaN : Double.POSITIVE_INFINITY;
    }
    return Math.max(0, System.currentTimeMillis() - backup.completeAtMillis()) / MILLIS_PER_SECOND;
  }

  private static long diskBytes(Path folder) {
    return files(folder).mapToLong(File::length).sum();
  }

  /** Files that vanish meanwhile do not count. */
  private static Stream<File> files(Path folder) {
    Iterable<File> all = Files.fileTraverser().breadthFirst(folder.toFile());
    return Streams.stream(all).filter(File::isFile);
  }

  private MultiGauge ofMembers(String name, String unit, String what) {
    return MultiGauge.builder(name).baseUnit(unit).description(what).register(registry);
  }

  private static void rows(
      MultiGauge gauge, ReplicaView view, ToDoubleFunction<ReplicaView.Peer> figure) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (ReplicaView.Peer peer : view.peers()) {
      Tags member = Tags.of("member", Integer.toString(peer.member()));
      rows.add(MultiGauge.Row.of(member, figure.applyAsDouble(peer)));
    }
    gauge.register(rows, true);
  }

  private void ofView(String name, String what, ToDoubleFunction<ReplicaView> figure) {
    gauge(name, what, () -> figure.applyAsDouble(replica.consensus()));
  }

  private void ofHead(String name, String what, ToDoubleFunction<Head> figure) {
    gauge(name, what, () -> figure.applyAsDouble(replica.journal().head()));
  }

  private void ofDriver(String name, String what, ToDoubleFunction<DriverFigures> figure) {
    counter(name, what, () -> figure.applyAsDouble(replica.driving()));
  }

  private void bytes(String name, String what, String part, DoubleSupplier figure) {
    gauge(name + ".bytes", what, figure, Tag.of("part", part));
  }

  private void gauge(String name, String what, DoubleSupplier figure, Tag... tags) {
    Gauge.builder(name, figure::getAsDouble)
        .description(what)
        .tags(Tags.of(tags))
        .register(registry);
  }

  /** The registry refers to this object weakly: its owner has to keep it. */
  private void counter(String name, String what, DoubleSupplier figure, Tag... tags) {
    FunctionCounter.builder(name, this, _ -> figure.getAsDouble())
        .description(what)
        .tags(Tags.of(tags))
        .register(registry);
  }

  private static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
