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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells peers what the state here is, and acts on what they say of their states and of this disk.
 */
final class StateWatch implements PeerNetwork.Watch {
  private static final Logger LOG = LoggerFactory.getLogger(StateWatch.class);

  private final int node;
  private final DigestQuorum quorum;
  private final Restarter restarter;
  private final Halt halt;
  private final DiskReports disks = new DiskReports();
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

  /** {@code next} is in force. */
  void follow(Configuration next) {
    now = next;
  }

  /** This replica has applied everything through {@code tip}. */
  void applied(Head.SlotTip tip, PeerNetwork peers) {
    if (tip.slot() % DigestQuorum.STRIDE == 0) {
      stateOf(node, tip.slot(), tip.digest());
      peers.tellState(tip.slot(), tip.digest());
    }
  }

  @Override
  public void diskOf(int from, DiskReport report) {
    disks.heard(from, report);
  }

  @Override
  public void doubted(String why) {
    restarter.restartToMend(Part.LOG, why);
  }

  @Override
  public void stateOf(int from, long slot, Digest digest) {
    switch (quorum.hear(from, slot, digest, now)) {
      case OPEN, AGREED -> {}
      case OUTVOTED ->
          restarter.restartToMend(
              Part.STATE, "the state at slot %d is not what most members have".formatted(slot));
      case NO_MAJORITY -> {
        var violation = new InvariantViolation("I13: a majority has the same state", slot);
        LOG.atError()
            .addKeyValue("slot", slot)
            .addKeyValue("from", from)
            .addKeyValue("digest", digest)
            .setCause(violation)
            .log("no majority agrees on the state: all replicas end");
        halt.halt(Halt.Reason.INVARIANT, violation);
      }
    }
  }
}
