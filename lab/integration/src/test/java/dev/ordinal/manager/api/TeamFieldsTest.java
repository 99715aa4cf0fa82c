package dev.ordinal.manager.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.access.Team;
import dev.ordinal.manager.fields.FieldTable;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.DefaultSize;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Every field of a task definition has a rule for teams. */
class TeamFieldsTest {
  /** These fields stay inside the task. Sizes, secrets, roles and names have tests of their own. */
  private static final String CONTAINED =
      """
      family cpu memory tags placementConstraints runtimePlatform name image essential entryPoint
      command user workingDirectory memoryReservation environment secrets environmentFiles
      repositoryCredentials healthCheck dependsOn startTimeout restartPolicy links hostname
      disableNetworking dnsServers dnsSearchDomains extraHosts mountPoints volumesFrom
      readonlyRootFilesystem dockerLabels interactive pseudoTerminal resourceRequirements
      versionConsistency containerPort protocol containerPortRange options secretOptions
      initProcessEnabled sharedMemorySize tmpfs swappiness drop scope autoprovision labels
      rootDirectory authorizationConfig taskRoleArn
      """;

  /** Each line has a field, a value that is allowed, and one that needs a further right. */
  private static final String GUARDED =
      """
      networkMode 'awsvpc' 'host'
      pidMode 'task' 'host'
      ipcMode 'task' 'host'
      volumes/0/host/sourcePath '' '/etc'
      volumes/0/dockerVolumeConfiguration/driver 'local' 'nfs'
      volumes/0/dockerVolumeConfiguration/driverOpts {} {'device':'/'}
      volumes/0/efsVolumeConfiguration/fileSystemId 'ml-data' 'ml-ops-data'
      @/privileged false true
      @/stopTimeout 300 301
      @/portMappings/0/hostPort 0 80
      @/dockerSecurityOptions ['no-new-privileges'] ['seccomp:unconfined']
      @/ulimits [{'name':'memlock'}] [{'name':'rtprio'}]
      @/systemControls [] [{'namespace':'kernel.msgmax','value':'1'}]
      @/logConfiguration/logDriver 'awslogs' 'syslog'
      @/linuxParameters/capabilities/add ['CHOWN'] ['SYS_ADMIN']
      @/linuxParameters/devices [] [{'hostPath':'/dev/sda'}]
      @/linuxParameters/maxSwap 0 1
      """;

  private static final JsonMapper MAPPER = Times.MILLIS.mapper();
  private static final String ML = ClusterRight.TEAM.prefix("default/ml");

  static Stream<String[]> guarded() {
    return GUARDED.lines().map(line -> line.replace("@", "containerDefinitions/0").split(" ", 3));
  }

  private static Ownership caller(String... prefixes) {
    List<String> own = List.of(prefixes);
    return new Rights(
            "ann",
            own,
            own,
            Team.grantedBy(own, List.of(ClusterRight.TEAM.prefix("default/ml-ops"))))
        .in("default");
  }

  private static TaskDefinition definition(String path, String value) {
    ObjectNode root = MAPPER.createObjectNode().put("family", "ml");
    root.withObject("/containerDefinitions/0").put("name", "c").put("memory", 16);
    root.withObject("/volumes/0").put("name", "v");
    int last = path.lastIndexOf('/');
    (last < 0 ? root : root.withObject("/" + path.substring(0, last)))
        .set(path.substring(last + 1), MAPPER.readTree(value.replace('\'', '"')));
    return MAPPER.treeToValue(root, TaskDefinition.class);
  }

  @ParameterizedTest
  @MethodSource("guarded")
  void aFieldThatLeavesTheTaskNeedsItsRight(String path, String allowed, String refused) {
    caller(ML).requireMachine(definition(path, allowed), false);
    TaskDefinition wide = definition(path, refused);
    assertThatThrownBy(() -> caller(ML).requireMachine(wide, false)).hasMessageContaining("--use-");
    caller(ML, ClusterRight.USE_HOST.prefix("default"), ClusterRight.USE_FILE_SYSTEM.prefix("*"))
        .requireMachine(wide, false);
    caller(ML, ClusterRight.WRITE_CLUSTER.prefix("default")).requireMachine(wide, false);
  }

  @Test
  void everyFieldThatHasAnEffectHasARule() {
    assertThat(withoutRule("RegisterTaskDefinition"))
        .as("add each to CONTAINED, or to Baseline and GUARDED")
        .isEmpty();
  }

  private static Stream<String> withoutRule(String owner) {
    return Objects.requireNonNull(FieldTable.ECS.owners().get(owner)).fields().values().stream()
        .filter(field -> field.support() == FieldTable.Support.WORKS)
        .filter(field -> !Pattern.compile("\\b" + field.name() + "\\b").matcher(CONTAINED).find())
        .filter(field -> guarded().noneMatch(line -> ("/" + line[0]).endsWith("/" + field.name())))
        .flatMap(field ->
            field.object() == null
                ? Stream.of(owner + "." + field.name())
                : withoutRule(field.object()));
  }

  @Test
  void onlyTheRightToTheHostAllowsPlainProcesses() {
    Instance processes =
        new Instance(
            "i",
            true,
            new Instance.Agent(true, "", "", 0, false),
            new Free(1, 1, new TreeSet<>(), List.of()),
            new TreeMap<>(),
            new TreeMap<>());
    for (boolean usesHost : List.of(true, false)) {
      Need need =
          Needs.of(
              new Confinement("ml", DefaultSize.USUAL, usesHost)
                  .applyTo(definition("cpu", "null")));
      assertThat(processes.lacks(need).isEmpty()).isEqualTo(usesHost);
    }
  }
}
