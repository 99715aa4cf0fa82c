package dev.ordinal.server.disk;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.store.StateSize;
import dev.ordinal.proto.peer.v1.DiskReport;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.data.Volume;
import dev.ordinal.server.quota.CompactionPlan;
import dev.ordinal.server.quota.DiskSpace;
import dev.ordinal.server.quota.MemberDisk;
import dev.ordinal.server.quota.StoreDisks;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures this replica's disk, tells the peers, and keeps the {@link WriteGate} up to date. Every
 * replica does so, which lets a new leader know at once how full the store is.
 */
public final class DiskMonitor {

  private static final Logger LOG = LoggerFactory.getLogger(DiskMonitor.class);

  /** A warning is repeated after this many polls: ten minutes. */
  private static final int WARNING_POLLS = 3000;

  /** An unchanged report is repeated after this time, so that it stays fresh. */
  private static final long REPEAT_NANOS = Duration.ofSeconds(1).toNanos();

  private final DataFolder folder;
  private final DiskReports reports;
  private final Consumer<DiskReport> peers;
  private final Supplier<Configuration> members;
  private final CompactionPlan compactions = new CompactionPlan();
  private final WriteGate gate;

  private DiskSpace.Level announced = DiskSpace.Level.OK;
  private boolean wasShort;
  private long looks;
  private long reportedNanos;
  private @Nullable DiskReport reported;

  private @Nullable MemberDisk measured;

  /** Measures the disk for the first time, so it may block. */
  public DiskMonitor(
      DataFolder folder,
      DiskReports reports,
      Consumer<DiskReport> peers,
      Supplier<Configuration> members) {
    this.folder = folder;
    this.reports = reports;
    this.peers = peers;
    this.members = members;
    this.gate = new WriteGate(disks(measure()), folder.journal()::head);
  }

  public WriteGate gate() {
    return gate;
  }

  /** Whether all disks have space. Otherwise {@link #poll} must be called five times a second. */
  public boolean isCalm() {
    return announced == DiskSpace.Level.OK && !wasShort && !reports.isFullElsewhere();
  }

  /** For one thread; it may block. */
  public void poll() {
    MemberDisk own = measure();
    gate.follow(disks(own));
    DiskSpace space = gate.space();
    report(DiskReports.toReport(own, space.level() == DiskSpace.Level.FULL));
    folder.state().limitGenerations(space.quotaBytes());
    announce(space, own);
    relieve(space, own);
  }

  private void report(DiskReport report) {
    if (!report.equals(reported) || System.nanoTime() - reportedNanos >= REPEAT_NANOS) {
      reportedNanos = System.nanoTime();
      reported = report;
      peers.accept(report);
    }
  }

  /** Reads the unflushed bytes first, so a concurrent flush is counted twice and not missed. */
  private MemberDisk measure() {
    long unflushed = folder.journal().unflushedBytes();
    StateSize state = folder.state().size();
    Volume volume = folder.volume();
    measured =
        new MemberDisk(
                volume.sizeBytes(),
                volume.freeBytes(),
                state.fileBytes(),
                folder.log().bytes(),
                state.liveBytes() + state.expiryBytes(),
                unflushed,
                compactions.isAnnounced() || folder.journal().isCompacting())
            .after(measured);
    return measured;
  }

  private StoreDisks disks(MemberDisk own) {
    return reports.of(members.get(), folder.identity().nodeId(), own);
  }

  private void announce(DiskSpace space, MemberDisk own) {
    looks++;
    boolean repeats = looks % WARNING_POLLS == 0;
    if (space.level() != announced || (repeats && announced != DiskSpace.Level.OK)) {
      switch (space.level()) {
        case FULL -> LOG.error("the store is full and refuses writes: {}", gate.advice());
        case NEARLY_FULL -> LOG.warn("the store is nearly full: {}", gate.advice());
        case OK -> LOG.info("the store has enough space again");
      }
      announced = space.level();
    }
    if (own.isShort() && (repeats || !wasShort)) {
      LOG.warn(
          "the disk of {} has only {} MiB free: free some space, or this replica may exit"
              + " with code 74",
          folder.dir(),
          own.free() >> 20);
    }
    wasShort = own.isShort();
  }

  /** A flush turns an estimate into a measurement, and lets the log be compacted. */
  private void relieve(DiskSpace space, MemberDisk own) {
    Journal journal = folder.journal();
    boolean isFull = space.level() == DiskSpace.Level.FULL;
    long room = isFull ? space.room().forDeletes() : space.room().forWrites();
    if (own.unflushed() > Math.max(0, room)) {
      journal.flushSoon();
    }
    CompactionPlan.Contents contents =
        new CompactionPlan.Contents(journal.head().order().order(), journal.collection().through());
    switch (compactions.next(
        isFull || reports.isFullElsewhere(), contents, journal.isCompacting())) {
      case NOTHING -> {}
      case FLUSH -> journal.flushSoon();
      case COMPACT -> journal.compactSoon();
    }
  }
}
