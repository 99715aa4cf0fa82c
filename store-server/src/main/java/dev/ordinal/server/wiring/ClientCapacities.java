package dev.ordinal.server.wiring;

import dev.ordinal.journal.Journal;
import dev.ordinal.server.auth.AccessFacts;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.memory.Ledger;
import dev.ordinal.server.metrics.CapacityMeters;
import dev.ordinal.server.metrics.ServerMetrics;
import dev.ordinal.server.rpc.ClientServices;
import dev.ordinal.server.rpc.auth.AccessService;
import dev.ordinal.server.rpc.subscribe.PoolFeed;

/** Connects the limits on clients to their metrics. */
final class ClientCapacities {
  private ClientCapacities() {}

  static void publish(
      ServerMetrics metrics,
      Journal journal,
      Authorizer access,
      ClientServices.Threads threads,
      Ledger memory) {
    metrics.shareRefusals(AccessFacts.shareRefusals(access));
    CapacityMeters meters = metrics.capacities();
    meters.state(journal);
    AccessFacts.shareUse(access).forEach(meters::share);
    meters.capacity("rules", () -> AccessService.usedRatio(access.policy().rows().keySet()));
    meters.capacity("connections", memory::connectionsRatio);
    meters.capacity("calls", memory::callsRatio);
    meters.capacity("reads", threads.pool()::usedRatio);
    meters.capacity("subscriptions", threads.feed()::usedRatio);
    meters.capacity(
        "pool_watch_bytes", () -> (double) threads.feed().pools().bytes() / PoolFeed.BYTES_MAX);
  }
}
