package dev.ordinal.manager.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.agents.AgentLink;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SocketUpgradeTest {
  @Test
  void aConnectionThatClosesBeforeItsHandshakeGetsNoSession() {
    EmbeddedChannel connection = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    ChannelHandlerContext context = connection.pipeline().firstContext();
    FullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
    request
        .headers()
        .set("Connection", "Upgrade")
        .set("Upgrade", "websocket")
        .set("Sec-WebSocket-Version", "13")
        .set("Sec-WebSocket-Key", "any");
    List<AgentLink> opened = new ArrayList<>();
    AgentSocket socket =
        new AgentSocket(
            false,
            link -> {
              opened.add(link);
              return null;
            });
    var _ = connection.close();

    assertThat(SocketUpgrade.shakeHands(context, request, socket, 1_024)).isTrue();

    assertThat(opened).isEmpty();
    assertThat(request.refCnt()).isZero();
  }
}
