package dev.ordinal.manager.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class MessageChannelTest {
  private static final byte[] LARGE = new byte[MessageChannel.MESSAGE_BYTES_MAX];

  /** Two multiplexers, joined by a connection that keeps the order of frames. */
  private static final class Link {
    private final Executor forth = Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
    private final Executor back = Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
    private final AtomicLong bytesBack = new AtomicLong();
    private final ChannelMultiplexer opener = new ChannelMultiplexer(this::sendForth, 2);
    private final ChannelMultiplexer server;

    Link(ChannelMultiplexer.Acceptor acceptor) {
      server = new ChannelMultiplexer(this::sendBack, 2, acceptor);
    }

    private void sendForth(byte[] frame) {
      forth.execute(() -> server.received(frame));
    }

    private void sendBack(byte[] frame) {
      bytesBack.addAndGet(frame.length);
      back.execute(() -> opener.received(frame));
    }

    MessageChannel open(String request) throws ChannelException {
      return opener.open(request.getBytes(UTF_8));
    }
  }

  private static void serve(byte[] request, MessageChannel channel)
      throws IOException, InterruptedException {
    String kind = new String(request, UTF_8);
    while (kind.equals("flood")) {
      channel.send(LARGE);
    }
    for (var message = channel.receive(); message.isPresent(); message = channel.receive()) {
      channel.send(message.get());
    }
    channel.send("bye".getBytes(UTF_8));
    if (kind.equals("fail")) {
      throw new IOException("it broke");
    }
  }

  private static MessageChannel relayed(Link agent, String request) throws ChannelException {
    return new Link((opening, caller) -> caller.relay(agent.opener.open(opening))).open(request);
  }

  @Test
  void aRelayPassesOnMessagesOfAllSizesAndBothEnds() throws Exception {
    MessageChannel channel = relayed(new Link(MessageChannelTest::serve), "echo");
    Random random = new Random(1);
    for (int round = 0; round < 200; round++) {
      byte[] message = new byte[round % 3 == 0 ? LARGE.length : random.nextInt(LARGE.length)];
      random.nextBytes(message);
      channel.send(message);
      assertThat(channel.receive().orElseThrow()).isEqualTo(message);
    }
    channel.finish();
    assertThat(channel.receive().orElseThrow()).asString(UTF_8).isEqualTo("bye");
    assertThat(channel.receive()).isEmpty();
  }

  @Test
  void aFailureArrivesAfterTheMessagesBeforeIt() throws Exception {
    MessageChannel channel = relayed(new Link(MessageChannelTest::serve), "fail");
    channel.finish();
    assertThat(channel.receive().orElseThrow()).asString(UTF_8).isEqualTo("bye");
    assertThatThrownBy(channel::receive).hasMessage("it broke");
  }

  @Test
  void aChannelThatIsNotReadHoldsOneWindowAndDelaysNoOther() throws Exception {
    Link link = new Link(MessageChannelTest::serve);
    MessageChannel unread = link.open("flood");
    MessageChannel echo = link.open("echo");
    for (int round = 0; round < 1_000; round++) {
      echo.send(new byte[0]);
      assertThat(echo.receive()).isPresent();
    }
    assertThat(link.bytesBack).hasValueLessThan(MessageChannel.WINDOW_BYTES + 10_000);
    assertThat(unread.receive()).isPresent();
  }

  @Test
  void aCallerThatLeavesClosesTheChannelBehindTheRelay() throws Exception {
    CountDownLatch closed = new CountDownLatch(1);
    MessageChannel channel =
        relayed(
            new Link((request, served) -> {
              served.onClosed(closed::countDown);
              serve(request, served);
            }),
            "flood");
    assertThat(channel.receive()).isPresent();
    channel.close();
    closed.await();
  }

  @Test
  void aClosedChannelFreesItsPlace() throws Exception {
    Link link = new Link(MessageChannelTest::serve);
    MessageChannel first = link.open("echo");
    MessageChannel _ = link.open("echo");
    assertThatThrownBy(() -> link.open("echo")).hasMessageContaining("limit of 2 channels");
    first.close();
    MessageChannel third = link.open("echo");
    third.send(LARGE);
    assertThat(third.receive()).isPresent();
  }

  @Test
  void aSenderThatIgnoresItsCreditFailsTheChannel() throws Exception {
    ChannelMultiplexer opener = new ChannelMultiplexer(_ -> {}, 1);
    MessageChannel channel = opener.open(new byte[0]);
    opener.received(ChannelFrame.DATA.encode(1, LARGE));
    opener.received(ChannelFrame.DATA.encode(1, LARGE));
    assertThatThrownBy(channel::receive).hasMessageContaining("more than it may");
  }

  @Test
  void aLostConnectionFailsItsChannelsAndOpensNoMore() throws Exception {
    Link link = new Link(MessageChannelTest::serve);
    MessageChannel channel = link.open("echo");
    link.opener.lost("gone");
    assertThatThrownBy(channel::receive).hasMessage("gone");
    assertThatThrownBy(() -> channel.send(LARGE)).hasMessage("gone");
    assertThatThrownBy(() -> link.open("echo")).hasMessage("gone");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aChannelThatTheOtherEndHasClosedIsReleasedWithItsLastMessage(boolean reads)
      throws Exception {
    MessageChannel channel = new Link(MessageChannelTest::serve).open("echo");
    CompletableFuture<Boolean> closed = new CompletableFuture<>();
    AtomicBoolean released = new AtomicBoolean();
    channel.onClosed(() -> closed.complete(true));
    channel.onReleased(() -> released.set(true));
    channel.finish();
    closed.join();
    assertThat(released).isFalse();

    if (reads) {
      assertThat(channel.receive()).isPresent();
    } else {
      channel.close();
    }
    assertThat(released).isTrue();
  }
}
