package dev.ordinal.server.peer;

import dev.ordinal.proto.peer.v1.PeerFrame;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.HostPort;
import io.grpc.ManagedChannel;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The outbound lanes to all peers. They change on the peers' thread; any thread may send. */
final class PeerLinks {
  private final PeerIdentity self;
  private final EventLoops loops;
  private final Map<Integer, PeerLanes> peers = new ConcurrentSkipListMap<>();

  /** All lanes to one peer, and the address that they were opened to. */
  private record PeerLanes(HostPort to, Map<Lane, PeerLink> lanes) {}

  PeerLinks(PeerIdentity self, EventLoops loops) {
    this.self = self;
    this.loops = loops;
  }

  /** The peers that have lanes, connected or not. */
  Set<Integer> peers() {
    return peers.keySet();
  }

  Stream<PeerLink> all() {
    return peers.values().stream().flatMap(line -> line.lanes().values().stream());
  }

  /** Opens and closes lanes until they lead to the {@code wanted} addresses. */
  void follow(
      Map<Integer, HostPort> wanted, Function<PeerLink.Destination, PeerLink.Watch> watches) {
    peers.forEach((peer, line) -> {
      if (!line.to().equals(wanted.get(peer))) {
        close(peer);
      }
    });
    wanted.forEach((peer, to) -> {
      if (!peers.containsKey(peer)) {
        open(peer, to, watches);
      }
    });
  }

  private void open(int peer, HostPort to, Function<PeerLink.Destination, PeerLink.Watch> watches) {
    Map<Lane, PeerLink> lanes = new EnumMap<>(Lane.class);
    for (Lane lane : Lane.values()) {
      PeerLink.Destination end = new PeerLink.Destination(peer, lane);
      Supplier<ManagedChannel> dialler = () -> loops.dial(to, PeerNetwork.MESSAGE_BYTES_MAX);
      lanes.put(lane, new PeerLink(end, self, dialler, loops.timer(), watches.apply(end)));
    }
    peers.put(peer, new PeerLanes(to, lanes));
    lanes.values().forEach(PeerLink::open);
  }

  /** A frame for a node without lanes is dropped. */
  void send(int to, Lane lane, PeerFrame.Builder frame) {
    PeerLanes line = peers.get(to);
    PeerLink link = line == null ? null : line.lanes().get(lane);
    if (link != null) {
      link.send(frame);
    }
  }

  /** Replaces the connections to {@code peer}. Returns whether any was in use. */
  boolean reconnect(int peer) {
    PeerLanes line = peers.get(peer);
    boolean any = false;
    for (PeerLink link : line == null ? List.<PeerLink>of() : line.lanes().values()) {
      any |= link.reconnect();
    }
    return any;
  }

  void close(int peer) {
    PeerLanes line = peers.remove(peer);
    if (line != null) {
      line.lanes().values().forEach(PeerLink::close);
    }
  }
}
