package dev.ordinal.server.net;

import dev.ordinal.common.TimerEventLoop;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoopGroup;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;

/**
 * Gives a few connections to a loop that also runs consensus, and keeps all others on a loop of its
 * own. A loop serves every ready socket before it returns to one, so among hundreds of busy clients
 * no election would end in time. Its thread starts with the first connection that it keeps.
 */
final class OverflowLoop extends TimerEventLoop.Group {
  static final int SHARED_MAX = 32;

  private final EventLoopGroup shared;
  private final Semaphore places = new Semaphore(SHARED_MAX);

  OverflowLoop(EventLoopGroup shared, ThreadFactory thread) {
    super(1, thread);
    this.shared = shared;
  }

  @Override
  public ChannelFuture register(Channel connection) {
    if (!places.tryAcquire()) {
      return super.register(connection);
    }
    ChannelFuture registered = shared.register(connection);
    var _ = connection.closeFuture().addListener(_ -> places.release());
    return registered;
  }
}
