package dev.ordinal.manager.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.channel.ChannelMultiplexer;
import dev.ordinal.manager.channel.MessageChannel;
import java.net.InetSocketAddress;
import java.util.List;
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
            () ->
                new Rights(
                    "ann",
                    List.of("ecs/"),
                    checks.incrementAndGet() > 1 ? List.of() : List.of("ecs/")));

    assertThatThrownBy(new ExecRelay(() -> ann.in("shop").requireSomeShell(), caller, agent)::run)
        .hasMessageStartingWith("ann may not run commands");

    assertThat(agent.isOpen()).isFalse();
    assertThatThrownBy(caller::receive).hasMessageStartingWith("ann may not run commands");
  }
}
