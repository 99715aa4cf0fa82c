package dev.ordinal.manager.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.agents.AgentLink;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AgentSocketTest {
  private final CompletableFuture<AgentLink> link = new CompletableFuture<>();
  private final EmbeddedChannel agent = new EmbeddedChannel();

  private void heartbeat() {
    link.join().send("heartbeat");
    TextWebSocketFrame text = Objects.requireNonNull(agent.readOutbound());
    PingWebSocketFrame ping = Objects.requireNonNull(agent.readOutbound());
    assertThat(text.release() && ping.release()).isTrue();
    agent.advanceTimeBy(15, TimeUnit.SECONDS);
    agent.runScheduledPendingTasks();
  }

  @BeforeEach
  void connect() {
    agent.freezeTime();
    agent
        .pipeline()
        .addLast(
            new AgentSocket(
                false,
                opened -> {
                  link.complete(opened);
                  return null;
                }));
  }

  @Test
  void messagesInQuickSuccessionShareOnePing() {
    List.of("a", "b", "c").forEach(link.join()::send);
    assertThat(agent.outboundMessages())
        .hasSize(4)
        .filteredOn(PingWebSocketFrame.class::isInstance)
        .hasSize(1);
    assertThat(agent.finishAndReleaseAll()).isTrue();
  }

  @Test
  void anAgentThatAnswersNoPingIsDisconnected() {
    for (int i = 0; i < 10; i++) {
      heartbeat();
      assertThat(agent.writeInbound(new PongWebSocketFrame())).isFalse();
      assertThat(agent.isOpen()).as("after %d heartbeats", i).isTrue();
    }
    for (int i = 0; i < 3; i++) {
      assertThat(agent.isOpen()).isTrue();
      heartbeat();
    }
    assertThat(agent.isOpen()).isFalse();
  }
}
