package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.testing.SamplePayloads;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class HostCheckTest {
  @ParameterizedTest
  @CsvSource({"MemoryLimit, memory", "CPUShares, cpu", "CpuCfsQuota, cpu", "PidsLimit, pids"})
  void eachMissingControllerIsADefect(String ability, String controller) {
    assertThat(HostCheck.ofControllers(SamplePayloads.json("{}").put(ability, true))).isEmpty();
    assertThat(HostCheck.ofControllers(SamplePayloads.json("{}").put(ability, false)))
        .singleElement()
        .asString()
        .contains("the " + controller + " controller");
  }

  @Test
  void aTrialHasTheNeedsOfItsTaskButNoneOfItsValues() {
    PayloadMessage.OfTask task =
        SamplePayloads.task(
            "id",
            "{}",
            SamplePayloads.container(
                "{'memory': 1, 'portMappings': [{'containerPort': 80, 'hostPort': 4711}],"
                    + " 'hostConfig': {'Init': true, 'PidsLimit': 1}}"));
    ObjectNode request = SamplePayloads.json("{'HostConfig': {'LogConfig': {}}}");
    new TrialNeeds(
            ContainerSettings.of(task).getFirst(), Optional.of("net"), Optional.of("/all"), false)
        .addTo(request);
    assertThat(request.toString().replace("\"", ""))
        .contains(
            "NetworkMode:net",
            "CgroupParent:/all",
            "Init:true",
            "PidsLimit:256",
            "Memory:67108864",
            "PortBindings")
        .doesNotContain("4711", "LogConfig");
  }

  @Test
  void theSettingsOfDockerComeFromItsArgumentsAndItsFile() {
    EngineSettings settings =
        new EngineSettings(
            List.of("dockerd", "--dns", "a", "--dns", "b"),
            SamplePayloads.json("{'dns-search': ['c'], 'cgroup-parent': 'd'}"));
    assertThat(Stream.of("dns", "dns-search", "cgroup-parent", "other").flatMap(settings::all))
        .containsExactly("a", "b", "c", "d");
  }
}
