package dev.ordinal.server.wiring;

import dev.ordinal.consensus.core.InvariantViolation;
import dev.ordinal.consensus.driver.Halt;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.state.Head;
import dev.ordinal.proto.peer.v1.DiskReport;
import dev.ordinal.server.data.Part;
import dev.ordinal.server.disk.DiskReports;
import dev.ordinal.server.peer.PeerNetwork;
import dev.ordinal.server.replica.DigestQuorum;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges state digests with the peers to detect divergence, and handles their reports about
 * disks and histories.
 */
final class StateWatch implements PeerNetwork.Watch {
  private static final Logger LOG = LoggerFactory.getLogger(StateWatch.class);

  private final int node;
  private final DigestQuorum quorum;
  private final Restarter restarter;
  private final Halt halt;
  private final DiskReports disks = new DiskReports();
  private final AtomicBoolean repairRequested = new AtomicBoolean();
  private volatile Configuration now;

  StateWatch(int node, Configuration now, Restarter restarter, Halt halt) {
    this.node = node;
    this.quorum = new DigestQuorum(node);
    this.now = now;
    this.restarter = restarter;
    this.halt = halt;
  }

  /** What the peers have reported of their disks. */
  DiskReports disks() {
    return disks;
  }

  /** Called when {@code next} takes effect. */
  void follow(Configuration next) {
    now = next;
  }

  /** This replica has applied everything through {@code tip}. */
  void applied(Head.SlotTip tip, PeerNetwork peers) {
    if (tip.slot() % DigestQuorum.STRIDE == 0) {
      stateOf(node, tip.slot(), tip.digest());
      peers.broadcastDigest(tip.slot(), tip.digest());
    }
  }

  @Override
  public void diskOf(int from, DiskReport report) {
    disks.heard(from, report);
  }

  @Override
  public void reportedStale(String why) {
    repair(Part.LOG, why);
  }

  @Override
  public void refusedIn(UUID history) {
    restarter.stopIfReplacedBy(history);
  }

  /** The request syncs a marker, which the consensus thread must not wait for. */
  private void repair(Part part, String why) {
    if (!repairRequested.getAndSet(true)) {
      Thread.ofPlatform().name("repair").start(() -> restarter.restartToRepair(part, why));
    }
  }

  @Override
  public void stateOf(int from, long slot, Digest digest) {
    switch (quorum.hear(from, slot, digest, now)) {
      case OPEN, AGREED -> {}
      case OUTVOTED ->
          repair(
              Part.STATE,
              "the state digest at slot %d differs from that of the majority".formatted(slot));
      case NO_MAJORITY -> {
        var violation = new InvariantViolation("I13: a majority has the same state", slot);
        LOG.atError()
            .addKeyValue("slot", slot)
            .addKeyValue("from", from)
            .addKeyValue("digest", digest)
            .setCause(violation)
            .log("no majority agrees on the state digest: all replicas stop");
        halt.halt(Halt.Reason.INVARIANT, violation);
      }
    }
  }
}
