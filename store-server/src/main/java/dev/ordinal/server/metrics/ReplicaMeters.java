package dev.ordinal.server.metrics;

import com.google.common.collect.Streams;
import com.google.common.io.Files;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.driver.DriverFigures;
import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.state.Head;
import dev.ordinal.server.disk.WriteGate;
import dev.ordinal.server.memory.Ledger;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.quota.DiskSpace;
import dev.ordinal.server.replica.Counts;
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
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** What is known of one replica. All of it is read when somebody looks. */
final class ReplicaMeters {
  private static final double MILLIS_PER_SECOND = Duration.ofSeconds(1).toMillis();
  private static final double NANOS_PER_SECOND = Duration.ofSeconds(1).toNanos();

  private final StoreReplica replica;
  private final ReplicaFacts facts;
  private final MeterRegistry registry;
  private final MultiGauge lag;
  private final MultiGauge applyLag;
  private final MultiGauge silence;

  ReplicaMeters(
      MeterRegistry registry, StoreReplica replica, ReplicaFacts facts, Outbound outbound) {
    this.registry = registry;
    this.replica = replica;
    this.facts = facts;
    lag = ofMembers("ordinal.member.lag", "slots", "Logged here, not known to be durable there");
    applyLag =
        ofMembers("ordinal.member.apply.lag", "slots", "Decided, not known to be applied there");
    silence = ofMembers("ordinal.member.silence", "seconds", "Since the last heartbeat it echoed");
    LogStore log = facts.folder().log();
    leadership();
    slots(log, replica.journal());
    orders(replica.journal());
    counts(replica.counts());
    log(log);
    threads();
    stages(log);
    outbound(outbound);
    room(log);
    quota(facts.gate());
  }

  /** Members come and go, so their gauges are made anew each time. */
  void refresh() {
    ReplicaView view = replica.consensus();
    double tick = facts.config().driving().tick().toNanos() / NANOS_PER_SECOND;
    rows(lag, view, peer -> peer.matched() < 0 ? Double.NaN : view.length() - peer.matched());
    rows(applyLag, view, peer -> Math.max(0, view.decided() - peer.applied()));
    rows(silence, view, peer -> peer.silentTicks() * tick);
  }

  Readiness readiness() {
    return Readiness.of(replica.consensus(), replica.progress().slots().value());
  }

  private void leadership() {
    ofView("ordinal.leader.node", "Which node leads, 0 if none is known", ReplicaView::leader);
    for (ReplicaView.Role role : ReplicaView.Role.values()) {
      gauge(
          "ordinal.role",
          "1 for what this replica is",
          () -> replica.consensus().role() == role ? 1 : 0,
          Tag.of("role", label(role)));
    }
    ofView("ordinal.ballot.round", "Of the highest promised ballot", it -> it.promised().round());
    ofView("ordinal.ballot.node", "Of the highest promised ballot", it -> it.promised().node());
    counter("ordinal.leader.changes", "New leaders seen", facts.leaderChanges()::getAsLong);
  }

  private void slots(LogStore log, Journal journal) {
    ofView("ordinal.slot.logged", "The last slot in the log", ReplicaView::length);
    ofView("ordinal.slot.decided", "All is decided through this slot", ReplicaView::decided);
    ofView("ordinal.slot.heard", "Decided through here, as any member said", ReplicaView::heard);
    ofHead("ordinal.slot.applied", "Readers see all through this slot", it -> it.slot().slot());
    gauge(
        "ordinal.slot.durable",
        "The state survives a crash through this slot",
        journal::durableSlot);
    gauge("ordinal.slot.base", "The log begins after this slot", () -> log.base().slot());
  }

  private void orders(Journal journal) {
    ofHead("ordinal.order", "The last order ID", it -> it.order().order());
    ofHead("ordinal.order.horizon", "Verdicts reach back to here", it -> it.horizon().order());
    ofHead("ordinal.order.floor", "Reads reach back to here", it -> it.retention().floor());
    gauge(
        "ordinal.order.collected",
        "What lies before is removed here",
        () -> journal.collection().through());
    gauge(
        "ordinal.collect.wait.max.seconds",
        "The longest that applying waited for a step of collecting",
        () -> journal.collection().longestWaitNanos() / NANOS_PER_SECOND);
    gauge(
        "ordinal.clock.seconds",
        "Replicated time: what the leaders have measured so far",
        () -> journal.head().clock().millis() / MILLIS_PER_SECOND);
    ofHead("ordinal.sessions.opened", "Sessions ever opened", Head::sessionsOpened);
  }

  private void counts(Counts counts) {
    counter("ordinal.commits", "Transactions that took effect", counts::committed);
    counter(
        "ordinal.door.repeats",
        "Recorded outcomes, told once more without a slot",
        counts::repeatsAtDoor);
    for (RefusalKind kind : RefusalKind.values()) {
      Tag tag = Tag.of("kind", kind.label());
      counter(
          "ordinal.refusals",
          "Transactions that were judged and refused",
          () -> counts.refused(kind),
          tag);
      counter(
          "ordinal.door.refusals",
          "Transactions that were refused before they took a slot",
          () -> counts.refusedAtDoor(kind),
          tag);
    }
    for (Counts.NotLogged reason : Counts.NotLogged.values()) {
      counter(
          "ordinal.not.logged",
          "Commands that consensus did not take, or cannot tell of",
          () -> counts.notLogged(reason),
          Tag.of("reason", label(reason)));
    }
  }

  private void log(LogStore log) {
    ofView("ordinal.queue.commands", "Commands waiting to be logged", ReplicaView::queuedCommands);
    ofView("ordinal.log.open.groups", "Writes under way", ReplicaView::openGroups);
    counter("ordinal.log.entries", "Entries appended", () -> log.figures().entries());
    counter(
        "ordinal.log.payload.bytes", "Payload of appended entries", () -> log.figures().bytes());
  }

  private void threads() {
    ofDriver("ordinal.driver.turns", "Steps of the core", DriverFigures::turns);
    ofDriver("ordinal.driver.events", "What the steps took in", DriverFigures::events);
    ofDriver(
        "ordinal.driver.messages.dropped",
        "Messages of peers that found no room",
        DriverFigures::messagesDropped);
    ofDriver(
        "ordinal.driver.requests.refused",
        "Requests of clients that found no room",
        DriverFigures::requestsRefused);
  }

  /** For the stages of a commit, the time that they keep their threads busy. */
  private void stages(LogStore log) {
    for (Counts.Stage stage : Counts.Stage.values()) {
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
    gauge("ordinal.outbound.bytes", "Sent to clients, and not taken by them yet", outbound::bytes);
    gauge(
        "ordinal.outbound.waiting",
        "Answers that wait until there is room to make them",
        () -> outbound.turns().size());
    counter(
        "ordinal.outbound.given.up",
        "Calls that ended because their clients did not read while others waited",
        outbound::givenUp);
    Ledger memory = outbound.memory();
    gauge("ordinal.client.connections", "Open connections of clients", memory::openConnections);
    gauge(
        "ordinal.client.heap.bytes",
        "Held by the connections, calls and requests of clients",
        memory::heapBytes);
    counter(
        "ordinal.client.connections.shed",
        "Connections that were closed or refused to stay within the memory bounds",
        memory::shed);
  }

  private void room(LogStore log) {
    bytes("ordinal.rocksdb.memory", "log", log::nativeBytes);
    bytes("ordinal.rocksdb.memory", "state", replica.journal()::nativeBytes);
    Journal journal = replica.journal();
    bytes("ordinal.heap.used", "leases", () -> journal.heapUse().leaseBytes());
    bytes("ordinal.heap.used", "sessions", () -> journal.heapUse().sessionBytes());
    bytes("ordinal.heap.max", "leases", () -> journal.heapUse().leaseBytesMax());
    bytes("ordinal.heap.max", "sessions", () -> journal.heapUse().sessionBytesMax());
    for (var part : facts.folder().parts().entrySet()) {
      bytes("ordinal.disk.used", part.getKey(), () -> diskBytes(part.getValue()));
      gauge(
          "ordinal.disk.files",
          "By what they are for",
          () -> (double) files(part.getValue()).count(),
          Tag.of("part", part.getKey()));
      bytes("ordinal.disk.free", part.getKey(), part.getValue().toFile()::getUsableSpace);
    }
  }

  private void quota(WriteGate gate) {
    gauge("ordinal.quota.bytes", "The store is full at this size", () -> gate.space().quotaBytes());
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

  private void bytes(String name, String part, DoubleSupplier figure) {
    gauge(name + ".bytes", "By what it is for", figure, Tag.of("part", part));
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
