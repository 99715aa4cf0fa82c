package dev.ordinal.manager.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.channel.ChannelMultiplexer;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.model.EcsException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ExecRelayTest {
  @Test
  @Timeout(60)
  void aSilentSessionEndsWhenItsCallerLosesTheRight() throws Exception {
    ChannelMultiplexer unanswered = new ChannelMultiplexer(_ -> {}, 2);
    MessageChannel caller = unanswered.open(new byte[0]);
    MessageChannel agent = unanswered.open(new byte[0]);
    AtomicInteger checks = new AtomicInteger();
    Caller ann =
        new Caller(
            Optional.of("ann"),
            new InetSocketAddress(0),
            "localhost",
            (_, changes) -> {
              if (changes && checks.incrementAndGet() > 1) {
                throw EcsException.client("ann may not change clusters");
              }
            });

    assertThatThrownBy(new ExecRelay(ann, caller, agent)::run)
        .hasMessage("ann may not change clusters");

    assertThat(agent.isOpen()).isFalse();
    assertThatThrownBy(caller::receive).hasMessage("ann may not change clusters");
  }
}
