package dev.ordinal.server.wiring;

import dev.ordinal.consensus.driver.Snapshots;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.Part;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.peer.PeerIdentity;
import dev.ordinal.server.snapshot.OfferedSnapshot;
import dev.ordinal.server.snapshot.SnapshotFetcher;
import dev.ordinal.server.snapshot.SnapshotService;
import io.grpc.BindableService;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Sends and receives the snapshots of one running replica. */
final class SnapshotExchange implements Snapshots, AutoCloseable {

  private final Journal journal;
  private final OfferedSnapshot outgoing;
  private final SnapshotService service;
  private final Restarter restarter;
  private final SnapshotFetcher fetcher;

  /**
   * Created before the peer network.
   *
   * @param addresses the address of a node; null if it is unknown
   * @param restarter called, on another thread, when a snapshot is ready to be installed
   */
  SnapshotExchange(
      DataFolder folder,
      PeerIdentity identity,
      ServerConfig config,
      IntFunction<@Nullable NodeAddress> addresses,
      Restarter restarter) {
    this.journal = folder.journal();
    this.restarter = restarter;
    StateOwner owner = Formatting.owner(folder.identity());
    outgoing =
        new OfferedSnapshot(folder.dir().resolve("outgoing"), folder.state(), owner, folder.log());
    long rate = config.consensus().rates().snapshotMib() << 20;
    service =
        new SnapshotService(
            identity, outgoing, rate, why -> restarter.restartToRepair(Part.STATE, why));
    EventLoops loops = config.loops("snapshots", 1);
    fetcher =
        new SnapshotFetcher(folder.dir(), folder.statePath(), owner, identity, loops, addresses);
  }

  /** Whether this replica is replacing its state by a snapshot. */
  boolean isFetching() {
    return fetcher.isBusy();
  }

  /** The gRPC service that sends snapshots. */
  BindableService service() {
    return service;
  }

  @Override
  public long compactableThrough() {
    return Math.min(journal.durableSlot(), outgoing.heldSlot());
  }

  @Override
  public void fetch(int from, long slot) {
    fetcher.fetch(from, slot, restarter::restartForSnapshot);
  }

  @Override
  public void close() {
    fetcher.close();
    service.close();
  }
}
