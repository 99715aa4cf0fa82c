package dev.ordinal.backup.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ScrapeHandlerTest {
  @Test
  void aScrapeThatFailsIsAnsweredWithItsCause() {
    Supplier<String> failing =
        () -> {
          throw new IllegalStateException("a gauge is broken");
        };
    EmbeddedChannel channel = new EmbeddedChannel(new ScrapeHandler(failing, Runnable::run));

    channel.writeInbound(
        new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/metrics"));

    FullHttpResponse answer = channel.readOutbound();
    assertThat(answer.status().code()).isEqualTo(500);
    assertThat(answer.content().toString(StandardCharsets.UTF_8)).contains("a gauge is broken");
    answer.release();
  }
}
