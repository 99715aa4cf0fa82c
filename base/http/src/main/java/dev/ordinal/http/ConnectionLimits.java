package dev.ordinal.http;

import io.netty.channel.Channel;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Limits what all connections of a listener use together, so that no client can starve others. Runs
 * only on their shared event loop.
 */
final class ConnectionLimits {
  private final HttpLimits bounds;

  /** Connections that can be dropped, the one waiting longest first. */
  private final SequencedSet<HttpConnection> waiting = new LinkedHashSet<>();

  private final SequencedSet<HttpConnection> turns = new LinkedHashSet<>();
  private final Map<HttpConnection, Long> worked = new HashMap<>();
  private int open;
  private long heldBytes;
  private long workedBytes;

  ConnectionLimits(HttpLimits bounds) {
    this.bounds = bounds;
  }

  HttpLimits bounds() {
    return bounds;
  }

  void opened(HttpConnection connection, Channel channel) {
    open++;
    var _ = channel.closeFuture().addListener(_ -> open--);
    if (open > bounds.connections()) {
      waiting.stream().findFirst().orElse(connection).drop();
    }
  }

  /** The connection has entered another phase. */
  void moved(HttpConnection connection) {
    waiting.remove(connection);
    switch (connection.phase()) {
      case IDLE, REQUEST, TURN, ANSWER, FAREWELL -> waiting.add(connection);
      case WORK -> {
        if (bounds.isReadOnly()) {
          waiting.add(connection);
        }
      }
      case STREAM -> {}
    }
    if (connection.phase() != HttpConnection.Phase.WORK) {
      end(connection);
    }
  }

  void left(HttpConnection connection) {
    waiting.remove(connection);
    turns.remove(connection);
    end(connection);
  }

  private void end(HttpConnection connection) {
    Long bytes = worked.remove(connection);
    if (bytes != null) {
      workedBytes -= bytes;
      beginMore();
    }
  }

  /**
   * The memory held for clients has changed. Above the limit, the connection with the most is
   * dropped.
   */
  void held(long more) {
    heldBytes += more;
    if (more > 0 && heldBytes > bounds.heldBytes()) {
      waiting.stream()
          .max(Comparator.comparingLong(HttpConnection::heldBytes))
          .ifPresent(HttpConnection::drop);
    }
  }

  /** Queues the request of {@code connection}, and processes it as soon as the limit allows. */
  void takeTurn(HttpConnection connection) {
    boolean _ = turns.add(connection);
    beginMore();
  }

  /** Starts queued requests in order, except that small ones need not wait for large ones. */
  private void beginMore() {
    Optional<HttpConnection> next;
    do {
      next = turns.stream().filter(this::fits).findFirst();
      next.ifPresent(connection -> {
        worked.put(connection, connection.heldBytes());
        workedBytes += connection.heldBytes();
        turns.remove(connection);
        connection.work();
      });
    } while (next.isPresent());
  }

  private boolean fits(HttpConnection connection) {
    return worked.isEmpty() || workedBytes + connection.heldBytes() <= bounds.workedBytes();
  }
}
