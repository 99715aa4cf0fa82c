package dev.ordinal.server.peer;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Notices peers from which nothing arrives any more, although each sends a frame every second.
 *
 * <p>The connections to such a peer are replaced. TCP would otherwise retransmit at intervals that
 * double, and find a repaired network many seconds late. Silence is counted in checks and not in
 * time, so a pause of this process is not held against its peers.
 */
final class Silence {
  /** This many checks in a row, a second apart. */
  static final int CHECKS_MAX = 3;

  /** The checks since each peer was last heard; none for a peer that is already known as silent. */
  private final Map<Integer, Integer> checks = new ConcurrentHashMap<>();

  void heard(int peer) {
    checks.put(peer, 0);
  }

  /** Returns those of {@code peers} that have just become silent, and forgets all other nodes. */
  List<Integer> check(Set<Integer> peers) {
    checks.keySet().retainAll(peers);
    checks.replaceAll((_, count) -> count + 1);
    return peers.stream().filter(peer -> checks.remove(peer, CHECKS_MAX + 1)).toList();
  }
}
