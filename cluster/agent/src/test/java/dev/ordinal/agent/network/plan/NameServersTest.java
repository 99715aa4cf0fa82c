package dev.ordinal.agent.network.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NameServersTest {
  private static final String STUB = "nameserver 127.0.0.53\nsearch .\n";
  private static final String SITE =
      "# nameserver 10.0.0.8\nnameserver 10.0.0.9\nsearch a.test b.test\n";

  @Test
  void theServersBehindSystemdServeWithAndWithoutTheAgent() {
    NameServers chosen = NameServers.of(List.of(), List.of(), STUB, SITE);
    assertThat(chosen)
        .isEqualTo(
            new NameServers(
                List.of("10.0.0.9"), List.of("127.0.0.53"), List.of("a.test", "b.test")));
    assertThat(chosen.fallback()).contains("10.0.0.9");
  }

  @Test
  void theSettingsOfDockerReplaceThoseOfTheMachine() {
    assertThat(NameServers.of(List.of("10.0.0.1"), List.of("c.test"), STUB, SITE))
        .isEqualTo(new NameServers(List.of("10.0.0.1"), List.of(), List.of("c.test")));
  }

  @Test
  void aServerOnLoopbackServesIfThereIsNoOther() {
    NameServers chosen = NameServers.of(List.of(), List.of(), STUB, "");
    assertThat(chosen).isEqualTo(new NameServers(List.of("127.0.0.53"), List.of(), List.of()));
    assertThat(chosen.fallback()).isEmpty();
  }

  @Test
  void aSpareServerOnLoopbackKeepsItsPlace() {
    assertThat(NameServers.of(List.of(), List.of(), "nameserver 10.0.0.9\n" + STUB, ""))
        .isEqualTo(new NameServers(List.of("10.0.0.9", "127.0.0.53"), List.of(), List.of()));
  }
}
