package dev.ordinal.server.memory;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Gives every connection of a gRPC port an account, from its first byte on. */
public final class CountedPort {
  private final Ledger ledger;

  /** gRPC identifies a connection only by its addresses. */
  private final Map<Ends, Account> accounts = new ConcurrentHashMap<>();

  private record Ends(@Nullable SocketAddress local, @Nullable SocketAddress remote) {}

  public CountedPort(MemoryLimits limits) {
    this.ledger = new Ledger(limits);
  }

  public Ledger ledger() {
    return ledger;
  }

  /** Makes {@code port} accept its connections here. */
  public void guard(NettyServerBuilder port) {
    port.channelFactory(Acceptor::new);
  }

  /** The account of the connection with these transport attributes; closed if that has ended. */
  public Account account(Attributes connection) {
    Account account =
        accounts.get(
            new Ends(
                connection.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR),
                connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
    return account == null ? Account.CLOSED : account;
  }

  private final class Acceptor extends NioServerSocketChannel {
    @Override
    protected int doReadMessages(List<Object> accepted) throws IOException {
      SocketChannel socket = javaChannel().accept();
      if (socket == null) {
        return 0;
      }
      CompletableFuture<Boolean> evicted = new CompletableFuture<>();
      Account account = ledger.open(() -> evicted.complete(true));
      if (account == null) {
        socket.close();
        return 0;
      }
      try {
        accepted.add(register(new CountedChannel(this, socket, account, evicted), account));
      } catch (RuntimeException e) {
        account.close();
        socket.close();
        throw e;
      }
      return 1;
    }

    private Channel register(Channel channel, Account account) {
      Ends ends = new Ends(channel.localAddress(), channel.remoteAddress());
      accounts.put(ends, account);
      channel.closeFuture().addListener(_ -> accounts.remove(ends, account));
      return channel;
    }
  }
}
