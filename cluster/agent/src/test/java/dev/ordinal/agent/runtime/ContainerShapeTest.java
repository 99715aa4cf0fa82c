package dev.ordinal.agent.runtime;

import static dev.ordinal.agent.testing.SamplePayloads.container;
import static dev.ordinal.agent.testing.SamplePayloads.json;
import static dev.ordinal.agent.testing.SamplePayloads.task;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class ContainerShapeTest {
  private static JsonNode host(PayloadMessage.OfTask task, Optional<String> cgroup)
      throws Exception {
    return new ContainerShape(task, Optional.empty(), cgroup)
        .of(task.containers().getFirst(), Map.of())
        .path("HostConfig");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {}                 | {'memory': 4096}                                     | 4096
          {'memory': 2048}   | {}                                                   | 2048
          {}                 | {'hostConfig': {'MemoryReservation': 1073741824}}    | 1024
          {}                 | {'memory': 4096, 'hostConfig': {'ShmSize': 1048576}} | 1
          {}                 | {'memory': 32}                                       | 0
          {'ipcMode': 'host'}| {'memory': 4096}                                     | 0
          """)
  void sharedMemoryIsAsLargeAsTheContainersMemory(String ofTask, String ofContainer, long mib)
      throws Exception {
    JsonNode host = host(task("id", ofTask, container(ofContainer)), Optional.empty());
    assertThat(host.path("ShmSize").asLong(0)).isEqualTo(mib << 20);
  }

  @Test
  void onlyVolumesWithoutAPlaceOfTheirOwnEndWithTheTask() throws Exception {
    var main = container("{}");
    for (String name :
        List.of("data", "pages", "shared", "files", "own", "empty", "blank", "scratch")) {
      main.withArray("mountPoints").addObject().put("sourceVolume", name).put("containerPath", "/");
    }
    PayloadMessage.OfTask task =
        task(
            "id",
            """
            {'volumes': [
               {'name': 'data', 'host': {'sourcePath': 'site_data'}},
               {'name': 'pages', 'host': {'sourcePath': '/srv/pages'}},
               {'name': 'shared', 'dockerVolumeConfiguration': {'scope': 'shared'}},
               {'name': 'files', 'efsVolumeConfiguration': {'fileSystemId': 'fs-1'}},
               {'name': 'own', 'dockerVolumeConfiguration': {'scope': 'task'}},
               {'name': 'empty', 'host': {}},
               {'name': 'blank', 'host': {'sourcePath': ''}},
               {'name': 'scratch'}]}
            """,
            main);
    assertThat(host(task, Optional.empty()).path("Binds").valueStream())
        .map(bind -> bind.asString().split(":", 2)[0])
        .hasSize(8)
        .filteredOn(name -> !ContainerShape.isOf(task.arn(), name))
        .containsExactly("site_data", "/srv/pages", "shared", "efs-fs-1");
  }

  @Test
  void inASandboxTheImageFillsNoVolume() throws Exception {
    var task =
        task(
            "id",
            """
            {'volumes': [{'name': 'v', 'dockerVolumeConfiguration': {'scope': 'shared'}}],
             'ordinalLaunch': {'cluster': 'default', 'launchType': 'EC2',
               'enableExecuteCommand': false, 'sandbox': {'diskMib': 1, 'processes': 1}}}
            """,
            container(
                """
                {'mountPoints': [{'sourceVolume': 'v', 'containerPath': '/v', 'readOnly': true}]}
                """));
    assertThat(host(task, Optional.empty()).path("Binds").valueStream())
        .map(JsonNode::asString)
        .containsExactly("v:/v:ro,nocopy");
  }

  @Test
  void otherLogDriversReachDockerWithTheirOptions() throws Exception {
    String log = "{'Type': 'gelf', 'Config': {'gelf-address': 'udp://127.0.0.1:1'}}";
    var task = task("id", "{}", container("{'hostConfig': {'LogConfig': %s}}".formatted(log)));
    assertThat(host(task, Optional.empty()).path("LogConfig")).isEqualTo(json(log));
  }

  @Test
  void aContainerGetsOnlyTheGpusAssignedToIt() throws Exception {
    String gpus =
        """
        {'associations': [{'name': 'GPU-a', 'type': 'gpu', 'containers': ['main']},
                          {'name': 'GPU-b', 'type': 'gpu', 'containers': ['other']},
                          {'name': 'GPU-c', 'type': 'gpu', 'containers': ['main']}]}
        """;
    assertThat(host(task("id", gpus, container("{}")), Optional.empty()).path("DeviceRequests"))
        .containsExactly(json("{'DeviceIDs': ['GPU-a', 'GPU-c'], 'Capabilities': [['gpu']]}"));
  }

  @Test
  void aTasksOwnVariableShowsItNoFurtherGpu() {
    ObjectNode request = json("{'Env': ['A=1', 'NVIDIA_VISIBLE_DEVICES=all']}");
    new GpuVariables(List.of(), false).setIn(request);
    assertThat(request).isEqualTo(json("{'Env': ['A=1', 'NVIDIA_VISIBLE_DEVICES=all']}"));
    new GpuVariables(List.of("1"), true).setIn(request);
    assertThat(request).isEqualTo(json("{'Env': ['A=1', 'NVIDIA_VISIBLE_DEVICES=1']}"));
    new GpuVariables(List.of(), true).setIn(request);
    assertThat(request)
        .isEqualTo(
            json("{'Env': ['A=1', 'CUDA_VISIBLE_DEVICES=', 'NVIDIA_VISIBLE_DEVICES=void']}"));
  }

  @Test
  void withoutACgroupForTheTaskEachContainerHasTheTasksQuota() throws Exception {
    var task = task("id", "{'cpu': 0.25}", container("{}"));
    assertThat(host(task, Optional.empty()).path("CpuQuota").asInt()).isEqualTo(25_000);
    assertThat(host(task, Optional.of("/group")).has("CpuQuota")).isFalse();
  }

  @Test
  void thePauseContainerTakesWhatBelongsToTheSharedNetwork() throws Exception {
    String web =
        """
        {'portMappings': [{'containerPortRange': '80-81', 'hostPort': 0}],
         'hostConfig': {'ExtraHosts': ['db:10.0.0.1']}}
        """;
    var task = task("id", "{'networkMode': 'awsvpc'}", container(web));
    JsonNode pause =
        new ContainerShape(task, Optional.empty(), Optional.empty()).ofPause().path("HostConfig");
    assertThat(pause.path("PortBindings").propertyNames()).containsExactly("80/tcp", "81/tcp");
    assertThat(pause.path("ExtraHosts").path(0).asString()).isEqualTo("db:10.0.0.1");
    assertThat(host(task, Optional.empty()).propertyNames())
        .doesNotContain("PortBindings", "ExtraHosts");
  }
}
