package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.testing.SamplePayloads;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class OpenFilesTest {
  @Test
  void onlyTheFirstStartRunsATrialAndAFailedOneKeepsTheLastLimit() throws Exception {
    AtomicInteger trials = new AtomicInteger();
    OpenFiles files =
        new OpenFiles(() ->
            trials.incrementAndGet() == 2
                ? Optional.of(new OpenFiles.Limit(1024, 4096))
                : Optional.empty());
    ObjectNode request = SamplePayloads.json("{}");
    files.setIn(request);
    files.setIn(request);
    assertThat(trials).hasValue(1);

    files.refresh();
    files.refresh();
    files.setIn(request);
    assertThat(trials).hasValue(3);
    assertThat(request.at("/HostConfig/Ulimits/0/Soft").asInt()).isEqualTo(4096);
  }

  @ParameterizedTest
  @CsvSource({
    "1024 524288, core, 65535 524288",
    "1024 4096, core, 4096 4096",
    "1048576 1048576, core, ''",
    "1024 524288, nofile, ''"
  })
  void onlyALowDefaultIsRaisedAndOnlyAsFarAsTheHostAllows(
      String inherited, String own, String added) {
    ObjectNode host = SamplePayloads.json("{'Ulimits': [{'Name': '%s'}]}".formatted(own));
    OpenFiles.Limit.parse("Max open files   " + inherited + "   files").orElseThrow().raiseIn(host);
    String limits =
        host.at("/Ulimits/1/Soft").asString("") + " " + host.at("/Ulimits/1/Hard").asString("");
    assertThat(limits.strip()).isEqualTo(added);
  }
}
