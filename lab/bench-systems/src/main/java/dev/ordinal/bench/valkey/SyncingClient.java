package dev.ordinal.bench.valkey;

import dev.ordinal.bench.system.SystemFailure;
import io.valkey.Jedis;
import io.valkey.Pipeline;
import io.valkey.Response;
import java.util.function.Function;

/**
 * A connection to the primary whose writes wait until enough servers have synced them.
 *
 * <p>It waits with WAIT. Under {@code appendfsync always} a server syncs before it sends any reply,
 * and a replica's acknowledgement is such a reply. WAITAOF would stall: a replica composes that
 * reply before the sync, so it reports the offset of the previous sync. The primary asks again only
 * when another client waits, and otherwise learns of the sync from a report that comes once a
 * second.
 */
final class SyncingClient implements AutoCloseable {
  private static final int WAIT_MILLIS_MAX = 60_000;

  private final Jedis client;
  private final int replicas;

  /** {@code replicas} is the number for which a write waits, beside the primary. */
  SyncingClient(String host, int port, int replicas) {
    this.client = new Jedis(host, port, 2 * WAIT_MILLIS_MAX);
    this.replicas = replicas;
  }

  /** For commands that need no sync. */
  Jedis direct() {
    return client;
  }

  /** Sends {@code commands} and one wait together. Their responses can be read afterwards. */
  <T> T write(Function<Pipeline, T> commands) {
    T answer;
    Response<Long> synced;
    try (Pipeline pipeline = client.pipelined()) {
      answer = commands.apply(pipeline);
      synced = pipeline.waitReplicas(replicas, WAIT_MILLIS_MAX);
    }
    if (synced.get() < replicas) {
      throw new SystemFailure(
          "a write needs %d replicas of Valkey, but %d had it after %,d ms"
              .formatted(replicas, synced.get(), WAIT_MILLIS_MAX));
    }
    return answer;
  }

  @Override
  public void close() {
    client.close();
  }
}
