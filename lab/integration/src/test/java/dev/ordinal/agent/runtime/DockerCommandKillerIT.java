package dev.ordinal.agent.runtime;

import static dev.ordinal.agent.testing.OneInstance.until;
import static dev.ordinal.agent.testing.TestEngine.docker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.testing.TestEngine;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("docker")
class DockerCommandKillerIT {
  @AutoClose private final TestEngine share = new TestEngine();
  @AutoClose private final Engine engine = new Engine();

  @Test
  void anAgentThatCannotSeeAContainersProcessesKillsOneSessionFromInside() throws Exception {
    String id =
        docker(
                "run",
                "-d",
                "--network",
                "none",
                "--name",
                share.name(),
                TestEngine.IMAGE,
                "sleep",
                "600")
            .getLast();
    DockerCommandKiller ended = new DockerCommandKiller(engine, id, "one");
    DockerCommandKiller other = new DockerCommandKiller(engine, id, "two");
    docker("exec", "-d", "-e", ended.variable(), id, "sh", "-c", "sleep 601 & sleep 602");
    docker("exec", "-d", "-e", other.variable(), id, "sleep", "603");
    until(() ->
        List.of("601", "602", "603").stream().allMatch(n -> processes(id).contains("sleep " + n)));

    ended.killFromInside();

    until(() -> !processes(id).matches("(?s).*sleep 60[12].*"));
    assertThat(processes(id)).contains("sleep 600", "sleep 603");
  }

  private static String processes(String container) {
    return String.join("\n", docker("top", container));
  }
}
