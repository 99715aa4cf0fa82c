package dev.ordinal.server.wiring;

import dev.ordinal.common.Backoff;
import dev.ordinal.consensus.disk.Boot;
import dev.ordinal.consensus.log.Identity;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.Repair;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.peer.PeerIdentity;
import dev.ordinal.server.snapshot.SnapshotFetcher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches a snapshot from any member that has one, for a node that cannot start without it. */
final class StateSupplier {
  private static final Logger LOG = LoggerFactory.getLogger(StateSupplier.class);

  private final Path dir;
  private final Supplier<EventLoops> sockets;
  private final BooleanSupplier closed;

  /**
   * For the data directory {@code dir}.
   *
   * @param sockets creates the event loops that dial peers
   * @param closed whether the server is shutting down
   */
  StateSupplier(Path dir, Supplier<EventLoops> sockets, BooleanSupplier closed) {
    this.dir = dir;
    this.sockets = sockets;
    this.closed = closed;
  }

  void fetch(Repair.Need wanted) {
    Members others = wanted.members().without(wanted.identity().nodeId());
    StateOwner owner = Formatting.owner(wanted.identity());
    Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(4));
    try (SnapshotFetcher fetcher =
        new SnapshotFetcher(
            dir, wanted.former(), owner, hello(wanted), sockets.get(), others::member)) {
      while (others.nodes().stream().noneMatch(node -> fetcher.fetchNow(node, wanted.slot()))) {
        if (closed.getAsBoolean()) {
          throw new IllegalStateException("closed before a snapshot arrived");
        }
        LOG.warn("none of {} has a snapshot through slot {}; retrying", others, wanted.slot());
        LockSupport.parkNanos(backoff.next().toNanos());
      }
    }
  }

  /** The node is not running consensus, so it sends no real boot history. */
  private static PeerIdentity hello(Repair.Need wanted) {
    Identity identity = wanted.identity();
    String profile = wanted.profile().label();
    return new PeerIdentity(
        identity.clusterId(),
        identity.historyId(),
        identity.nodeId(),
        new PeerIdentity.Disk(identity.incarnation(), List.of(new Boot(0, 0)), profile),
        wanted.members().member(identity.nodeId()));
  }
}
