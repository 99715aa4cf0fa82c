package dev.ordinal.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a connection bears of its client, in virtual time. */
class HttpConnectionTest {
  private static final int KIB = 1 << 10;

  private ConnectionLimits limits = limits(1_000, 1_000 * KIB, 1_000 * KIB);
  private final List<Runnable> work = new ArrayList<>();

  private static ConnectionLimits limits(int connections, long heldBytes, long workedBytes) {
    return new ConnectionLimits(
        new HttpLimits(
            connections,
            heldBytes,
            workedBytes,
            HttpLimits.BODY_BYTES_MAX,
            false,
            HttpTimeouts.API));
  }

  private EmbeddedChannel connect() {
    EmbeddedChannel client = new EmbeddedChannel();
    client.freezeTime();
    client
        .pipeline()
        .addLast(
            new HttpServerCodec(),
            new HttpConnection(client, limits),
            new HttpObjectAggregator(limits.bounds().bodyBytes(), true),
            new Door());
    return client;
  }

  /** Answers with the size of the body, when the test says so. */
  private final class Door extends SimpleChannelInboundHandler<FullHttpRequest> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
      String answer = "it had " + request.content().readableBytes();
      boolean keepAlive = HttpUtil.isKeepAlive(request);
      work.add(() ->
          HttpListener.send(
              context, HttpListener.text(HttpResponseStatus.OK, answer), keepAlive, () -> {}));
    }
  }

  private static void send(EmbeddedChannel client, String text) {
    client.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1));
  }

  private static String post(int bytes) {
    return "POST / HTTP/1.1\r\nContent-Length: %d\r\n\r\n%s".formatted(bytes, "x".repeat(bytes));
  }

  private void answerAll() {
    List<Runnable> all = List.copyOf(work);
    work.clear();
    all.forEach(Runnable::run);
  }

  private static String told(EmbeddedChannel client) {
    StringBuilder text = new StringBuilder();
    for (ByteBuf part = client.readOutbound(); part != null; part = client.readOutbound()) {
      text.append(part.toString(StandardCharsets.UTF_8));
      part.release();
    }
    return text.toString();
  }

  private static void wait(EmbeddedChannel client, int seconds) {
    client.advanceTimeBy(seconds, TimeUnit.SECONDS);
    client.runPendingTasks();
  }

  @Test
  void requestsAreAnsweredOneAfterTheOther() {
    EmbeddedChannel client = connect();
    for (int bytes = 0; bytes < 3; bytes++) {
      send(client, post(bytes));
      answerAll();
      assertThat(told(client)).startsWith("HTTP/1.1 200").endsWith("it had " + bytes + "\n");
      wait(client, 100);
    }
    assertThat(client.isOpen()).isTrue();
  }

  @Test
  void whoAsksAgainBeforeTheAnswerIsToldThatItIsTheLast() {
    EmbeddedChannel client = connect();
    send(client, post(1) + post(2));
    answerAll();
    assertThat(told(client)).contains("connection: close", "it had 1");
    assertThat(work).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"PO", "POST / HTTP/1.1\r\nHo", "POST / HTTP/1.1\r\nContent-Length: 9\r\n\r\n{"})
  void halfARequestIsDroppedHoweverSlowlyItGoesOn(String half) {
    EmbeddedChannel client = connect();
    send(client, half);
    wait(client, 29);
    assertThat(told(client)).isEmpty();
    send(client, "x");
    wait(client, 1);
    assertThat(told(client)).startsWith("HTTP/1.1 408").contains("within 30 s");
    wait(client, 5);
    assertThat(client.isOpen()).isFalse();
  }

  @Test
  void whoAsksNothingForTwoMinutesIsDropped() {
    EmbeddedChannel client = connect();
    wait(client, 119);
    assertThat(client.isOpen()).isTrue();
    wait(client, 1);
    assertThat(client.isOpen()).isFalse();
  }

  @Test
  void whoTakesNothingOfAnAnswerIsDropped() {
    EmbeddedChannel client = connect();
    client.pipeline().addFirst(new Blocked());
    send(client, post(1));
    wait(client, 1_000);
    answerAll();
    wait(client, 29);
    assertThat(client.isOpen()).isTrue();
    wait(client, 1);
    assertThat(client.isOpen()).isFalse();
  }

  /** A client that does not read. */
  private static final class Blocked extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      ((ByteBuf) message).release();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "GET / HTTP/1.1\\r\\nX: LONG\\r\\n\\r\\n                              | 431 | 8192 bytes",
        "GET /LONG HTTP/1.1\\r\\n\\r\\n                                       | 414 | 4096 bytes",
        "POST / HTTP/1.1\\r\\nContent-Length: 1048577\\r\\n\\r\\n"
            + "             | 413 | 1048576 bytes",
        "POST / HTTP/1.1\\r\\nContent-Length: 1048577\\r\\nExpect: 100-continue\\r\\n\\r\\n"
            + "                                   | 413 | 1048576 bytes",
        "POST / HTTP/1.1\\r\\nContent-Length: many\\r\\n\\r\\n                | 400 | many",
        "GET /\\r\\n\\r\\n                                                    | 400 | not an HTTP",
        "POST / HTTP/1.1\\r\\nTransfer-Encoding: chunked\\r\\n\\r\\nzz\\r\\n  | 400 | chunk size",
        "POST / HTTP/1.1\\r\\nContent-Length: 1\\r\\n\\r\\nü                     | 400 | UTF-8"
      })
  void whatIsNoRequestIsRefusedWithTheReason(String request, int status, String why) {
    EmbeddedChannel client = connect();
    send(client, request.replace("\\r\\n", "\r\n").replace("LONG", "x".repeat(9_000)));
    assertThat(told(client))
        .startsWith("HTTP/1.1 " + status)
        .contains("connection: close", "text/plain", why);
    send(client, post(1));
    assertThat(work).isEmpty();
    wait(client, 5);
    assertThat(client.isOpen()).isFalse();
  }

  @Test
  void aBodyWithoutADeclaredSizeHasTheSameLimit() {
    limits = limits(1, 4_000 * KIB, 4_000 * KIB);
    EmbeddedChannel client = connect();
    send(client, "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n");
    for (int kib = 0; kib <= KIB; kib++) {
      assertThat(told(client)).isEmpty();
      send(client, "400\r\n%s\r\n".formatted("x".repeat(KIB)));
    }
    assertThat(told(client)).startsWith("HTTP/1.1 413");
  }

  @Test
  void whoeverHoldsMostGoesFirstWhenAllHoldTooMuch() {
    limits = limits(1_000, 100 * KIB, 100 * KIB);
    EmbeddedChannel small = connect();
    send(small, post(100).substring(0, 100));
    List<EmbeddedChannel> greedy = IntStream.range(0, 20).mapToObj(_ -> connect()).toList();
    greedy.forEach(client -> send(client, post(20 * KIB).substring(0, 15 * KIB)));
    assertThat(greedy).filteredOn(EmbeddedChannel::isOpen).hasSize(6);
    send(small, post(100).substring(100));
    answerAll();
    assertThat(told(small)).contains("it had 100");
  }

  @Test
  void whoeverIsWaitedForLongestGoesFirstWhenTheyAreTooMany() {
    limits = limits(3, KIB, KIB);
    List<EmbeddedChannel> clients =
        new ArrayList<>(IntStream.range(0, 3).mapToObj(_ -> connect()).toList());
    send(clients.getFirst(), post(0));
    clients.add(connect());
    assertThat(clients)
        .extracting(EmbeddedChannel::isOpen)
        .containsExactly(true, false, true, true);
  }

  @Test
  void aMetricsPortAnswersPipelinedRequestsInOrder() {
    limits = new ConnectionLimits(HttpLimits.METRICS);
    EmbeddedChannel client = connect();
    send(client, post(1) + post(2) + post(3));
    for (int bytes = 1; bytes <= 3; bytes++) {
      answerAll();
      assertThat(told(client)).endsWith("it had " + bytes + "\n").doesNotContain("close");
    }
  }

  @Test
  void aMetricsPortClosesAfterTooManyPipelinedRequests() {
    limits = new ConnectionLimits(HttpLimits.METRICS);
    EmbeddedChannel client = connect();
    send(client, post(0).repeat(100));
    answerAll();
    assertThat(told(client)).contains("connection: close");
    assertThat(work).isEmpty();
  }

  @Test
  void aMetricsPortAdmitsAProbeWhileAllConnectionsWaitForScrapes() {
    limits = new ConnectionLimits(HttpLimits.METRICS);
    List<EmbeddedChannel> scrapers = IntStream.range(0, 64).mapToObj(_ -> connect()).toList();
    scrapers.forEach(scraper -> send(scraper, post(0)));
    assertThat(connect().isOpen()).isTrue();
    assertThat(scrapers).filteredOn(EmbeddedChannel::isOpen).isEqualTo(scrapers.subList(1, 64));
  }

  @Test
  void aMetricsPortHasItsOwnTimeoutAndBodyLimit() {
    limits = new ConnectionLimits(HttpLimits.METRICS);
    EmbeddedChannel large = connect();
    send(large, post(8 * KIB + 1));
    assertThat(told(large)).startsWith("HTTP/1.1 413");
    EmbeddedChannel silent = connect();
    wait(silent, 74);
    assertThat(silent.isOpen()).isTrue();
    wait(silent, 1);
    assertThat(silent.isOpen()).isFalse();
  }

  @Test
  void largeRequestsTakeTurnsAndSmallOnesPassThem() {
    limits = limits(10, 1_000 * KIB, 10 * KIB);
    List<EmbeddedChannel> clients = IntStream.range(0, 4).mapToObj(_ -> connect()).toList();
    clients.subList(0, 3).forEach(client -> send(client, post(6 * KIB)));
    send(clients.get(3), post(1));
    assertThat(work).hasSize(2);
    answerAll();
    assertThat(clients)
        .extracting(HttpConnectionTest::told)
        .satisfiesExactly(
            first -> assertThat(first).isNotEmpty(),
            second -> assertThat(second).isEmpty(),
            third -> assertThat(third).isEmpty(),
            small -> assertThat(small).contains("it had 1"));
    answerAll();
    answerAll();
    assertThat(clients.subList(1, 3)).allSatisfy(client -> assertThat(told(client)).isNotEmpty());
  }
}
