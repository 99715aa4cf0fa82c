package dev.ordinal.testkit.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.ManagerVersion;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.machine.ContainerEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The share exams has a sandbox, and its work comes in every way. */
class SandboxedShareTest {
  private static final String IN_SHARE = "'tags':[{'key':'ordinal:share','value':'exams'}]";

  @AutoClose private final SimulatedCluster cluster = SimulatedCluster.start();
  private final Product product = new Product(cluster);

  @BeforeEach
  void define() {
    define("plain", "");
    define("rooted", ",'user':'root'");
  }

  private void define(String family, String more) {
    product
        .ecs(
            "RegisterTaskDefinition",
            "'family':'%s','containerDefinitions':[{'name':'c','image':'i','cpu':64,'memory':64%s}]"
                .formatted(family, more))
        .accepted();
  }

  private SimulatedInstance addInstance() {
    return cluster.addInstance(InstanceSpec.of(1_024, 1_024));
  }

  private SimulatedInstance addOldInstance() {
    SimulatedInstance old = addInstance();
    product
        .ecs(
            "DeleteAttributes",
            "'attributes':[{'name':'%s','targetId':'%s'}]"
                .formatted(Capabilities.SANDBOX, old.id()))
        .accepted();
    return old;
  }

  private Product.Answer submit(String kind, String family) {
    String named = "'taskDefinition':'%s',%s".formatted(family, IN_SHARE);
    return switch (kind) {
      case "task" -> product.ecs("RunTask", "'launchType':'FARGATE'," + named);
      case "service" -> product.ecs("CreateService", "'serviceName':'s','desiredCount':1," + named);
      case "daemon" ->
          product.ecs("CreateService", "'serviceName':'s','schedulingStrategy':'DAEMON'," + named);
      case "job" -> product.verb("batch submit j %s --share exams".formatted(family));
      case "schedule" ->
          product.verb("batch schedule n %s --share exams --cron @hourly".formatted(family));
      case "start" ->
          product.ecs(
              "StartTask", "'containerInstances':['%s'],%s".formatted(addInstance().id(), named));
      default -> throw new IllegalArgumentException(kind);
    };
  }

  private void turnOn(String options) {
    product.verb("cluster sandbox exams on" + options).accepted();
  }

  @ParameterizedTest
  @ValueSource(strings = {"task", "start", "service", "daemon", "job", "schedule"})
  void newWorkThatAsksForMoreIsRefusedWithTheField(String kind) {
    turnOn("");

    Product.Answer answer = submit(kind, "rooted");

    assertThat(answer.isAccepted()).isFalse();
    assertThat(answer.text()).contains("share exams has a sandbox", "user root");
  }

  @Test
  void noChangeBringsSuchAServiceIntoTheShare() {
    turnOn("");
    submit("service", "plain").accepted();
    String other =
        product
            .ecs("CreateService", "'serviceName':'o','desiredCount':0,'taskDefinition':'rooted'")
            .accepted()
            .json()
            .at("/service/serviceArn")
            .asString();

    assertThat(product.ecs("UpdateService", "'service':'s','taskDefinition':'rooted'").text())
        .contains("user root");
    assertThat(
            product.ecs("TagResource", "'resourceArn':'%s',%s".formatted(other, IN_SHARE)).text())
        .contains("user root");
    assertThat(
            product
                .ecs(
                    "RunTask",
                    "'taskDefinition':'plain','overrides':{'taskRoleArn':'app'}," + IN_SHARE)
                .text())
        .contains("forbids", "taskRoleArn");
  }

  @ParameterizedTest
  @ValueSource(strings = {"task", "service", "job"})
  void workThatWaitedBeforeTheSettingWaitsForAnInstanceThatEnforcesIt(String kind) {
    Product.Answer answer = submit(kind, "plain").accepted();
    String name =
        kind.equals("task")
            ? answer.json().at("/tasks/0/taskArn").asString()
            : kind.substring(0, 1);
    cluster.advance(Duration.ofSeconds(5));
    turnOn(" --runtime runsc");
    addOldInstance();
    addInstance();
    cluster.advance(Duration.ofSeconds(30));
    assertThat(cluster.tasks()).isEmpty();
    assertThat(product.ecs("GetDiagnosis", "'name':'%s'".formatted(name)).text())
        .contains(Capabilities.runtime("runsc"));

    SimulatedInstance able =
        cluster.addInstance(
            InstanceSpec.of(1_024, 1_024).withAttribute(Capabilities.runtime("runsc"), ""));
    cluster.advance(Duration.ofSeconds(30));

    assertThat(cluster.tasks())
        .singleElement()
        .satisfies(task -> {
          assertThat(able.runningTasks()).containsExactly(task.id());
          assertThat(Sandbox.of(task)).contains(new Sandbox(128, 256, "runsc"));
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"task", "service", "daemon", "job"})
  void workThatWaitedAndAsksForMoreFailsWithTheFieldAndNeverStarts(String kind) {
    List<ContainerEvent> containers = new ArrayList<>();
    cluster.onContainer(containers::add);
    submit(kind, "rooted").accepted();
    cluster.advance(Duration.ofSeconds(5));

    turnOn("");
    addInstance();
    cluster.advance(Duration.ofSeconds(5));

    assertThat(containers).isEmpty();
    assertThat(cluster.tasks())
        .anyMatch(task -> String.valueOf(task.progress().stoppedReason()).contains("user root"));
  }

  @Test
  void aDaemonLeavesOutTheInstancesThatCannotEnforceIt() {
    turnOn("");
    addOldInstance();
    SimulatedInstance able = addInstance();

    submit("daemon", "plain").accepted();
    cluster.advance(Duration.ofSeconds(30));

    assertThat(cluster.tasks()).map(Task::instanceId).containsExactly(able.id());
  }

  private Launch planOn(SimulatedInstance instance) {
    TaskDefinition definition = cluster.catalog().definition("plain").orElseThrow();
    return TaskTemplate.of(
            cluster.name(), definition, PlacementRules.of("scheduler:exams", definition), null)
        .launch(
            "t",
            List.of(instance.id()),
            Needs.of(definition),
            new TaskTemplate.Occasion(
                cluster.catalog(),
                cluster.catalog().arnFormat(cluster.realm()),
                new Moment(cluster.now().toEpochMilli())));
  }

  private Task commit(Launch launch) {
    assertThat(cluster.store().launch(cluster.catalog(), List.of(launch), false)).isTrue();
    cluster.advance(Duration.ofSeconds(5));
    return cluster.tasks().getFirst();
  }

  @Test
  void aTaskThatASchedulerPutsOnAnOldInstanceIsNotSentThere() {
    SimulatedInstance old = addOldInstance();
    turnOn("");

    Task task = commit(planOn(old));

    assertThat(task.progress().startedAt()).isNull();
    assertThat(task.progress().stoppedReason()).contains("lacks " + Capabilities.SANDBOX);
  }

  @ParameterizedTest
  @ValueSource(strings = {"off", "on --disk 129", "on --processes 257"})
  void aTaskThatWasPlacedWithALooserSandboxNeverStarts(String before) {
    product.verb("cluster sandbox exams " + before).accepted();
    Launch launch = planOn(addInstance());
    turnOn(" --disk 128 --processes 256");

    Task task = commit(launch);

    assertThat(task.progress().startedAt()).isNull();
    assertThat(task.progress().stoppedReason()).contains("without the present sandbox");
  }

  @Test
  void aTaskThatWasPlacedWithAStricterSandboxRunsInThat() {
    turnOn("");
    Launch launch = planOn(addInstance());
    turnOn(" --disk 1g");

    Task task = commit(launch);

    assertThat(task.isRunning()).isTrue();
    assertThat(Sandbox.of(task)).contains(Sandbox.USUAL);
  }

  @Test
  void aGangOfAnImageIsRefusedByItsOption() {
    turnOn("");

    assertThat(product.verb("batch submit j --image i --count 2 --gang --share exams").text())
        .contains("Leave out --gang");
  }

  @Test
  void anOlderManagerThatReturnsIsReported() {
    turnOn("");
    assertThat(product.verb("cluster sandbox exams").text()).doesNotContain("older manager");

    Versions.putManager(cluster.store(), ManagerVersion.at("http://old:7500", "0.9.0"));

    assertThat(product.verb("cluster sandbox exams").text()).contains("older manager ignores");
  }

  @Test
  void aRunningTaskStaysAndIsReportedAndTurningItOffFreesWaitingWork() {
    addOldInstance();
    submit("task", "rooted").accepted();
    cluster.advance(Duration.ofSeconds(5));

    assertThat(product.verb("cluster sandbox exams on").text())
        .contains("No instance can enforce it", "keep running without it: 1");
    submit("job", "plain").accepted();
    cluster.advance(Duration.ofSeconds(30));
    assertThat(cluster.running()).hasSize(1);

    product.verb("cluster sandbox exams off").accepted();
    cluster.advance(Duration.ofSeconds(30));
    assertThat(cluster.running()).hasSize(2);
  }

  @Test
  void optionsChangeOnlyASandboxThatIsOn() {
    assertThat(product.verb("cluster sandbox exams --disk 1g").text()).contains("sandbox exams on");
    turnOn(" --runtime runsc --processes 9");

    assertThat(product.verb("cluster sandbox exams --disk 1g --runtime default").text())
        .contains("on --disk 1024 --processes 9 --runtime default");
    assertThat(product.verb("cluster settings").text()).contains("cluster sandbox exams");
  }
}
