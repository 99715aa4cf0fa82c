package dev.ordinal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.common.ListenFailure;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

class HttpListenerTest {
  private static final InetSocketAddress ANYWHERE =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final int END = -1;
  private static final int PATIENCE_MILLIS = 10_000;

  /** Repeated, as it takes luck to catch the event loop at the wrong moment. */
  @RepeatedTest(value = 100, failureThreshold = 1)
  void whoeverIsConnectedSeesItClose() throws IOException, InterruptedException {
    CountDownLatch accepted = new CountDownLatch(1);
    HttpListener listener = HttpListener.start(ANYWHERE, _ -> () -> new Door(accepted));
    try (Socket client = new Socket(ANYWHERE.getAddress(), listener.port())) {
      client.setSoTimeout(PATIENCE_MILLIS);
      accepted.await();
      listener.close();
      assertThat(client.getInputStream().read()).isEqualTo(END);
    }
  }

  @Test
  void whoFindsItsPortTakenSaysWhichOne() {
    try (HttpListener first =
        HttpListener.start(ANYWHERE, _ -> ChannelInboundHandlerAdapter::new)) {
      InetSocketAddress taken = new InetSocketAddress(ANYWHERE.getAddress(), first.port());
      assertThatThrownBy(() -> HttpListener.start(taken, _ -> ChannelInboundHandlerAdapter::new))
          .isInstanceOf(ListenFailure.class)
          .hasMessageContaining("cannot listen at localhost:%d: ", first.port());
    }
  }

  @Test
  void theSystemLooksWhetherASilentClientIsStillThere() throws Exception {
    CompletableFuture<Boolean> isProbed = new CompletableFuture<>();
    ChannelInboundHandlerAdapter door =
        new ChannelInboundHandlerAdapter() {
          @Override
          public void channelActive(ChannelHandlerContext context) {
            isProbed.complete(context.channel().config().getOption(ChannelOption.SO_KEEPALIVE));
          }
        };
    try (HttpListener listener = HttpListener.start(ANYWHERE, _ -> () -> door);
        Socket _ = new Socket(ANYWHERE.getAddress(), listener.port())) {
      assertThat(isProbed.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).isTrue();
    }
  }

  private static final class Door extends ChannelInboundHandlerAdapter {
    private final CountDownLatch accepted;

    Door(CountDownLatch accepted) {
      this.accepted = accepted;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      accepted.countDown();
    }
  }
}
