package dev.ordinal.testkit.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.GangVariables;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of a team hold for jobs, tasks and services alike. */
class TeamsTest {
  private static final Rights RED = Product.member("red");
  private static final Rights BLUE = Product.member("blue");
  private static final Duration A_WHILE = Duration.ofSeconds(3);

  private final SimulatedCluster cluster = SimulatedCluster.start();
  private final Product product = new Product(cluster);
  private final List<PayloadMessage.OfTask> started = new ArrayList<>();

  @BeforeEach
  void addMachine() {
    cluster.onContainer(event -> started.add(event.container().task()));
    cluster.addInstance(InstanceSpec.of(2_048, 4_096));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void define(String family, String container, String task) {
    product
        .ecs(
            "RegisterTaskDefinition",
            "'family':'%s','containerDefinitions':[{'name':'c','image':'i',%s}]%s"
                .formatted(family, container, task))
        .accepted();
  }

  private Product.Answer start(Rights team, String way, String family, int count) {
    String named = "'taskDefinition':'" + family + "',";
    Product.Answer answer =
        switch (way) {
          case "job" ->
              product.as(team).verb("batch submit %s %1$s --count %d".formatted(family, count));
          case "task" -> product.as(team).ecs("RunTask", named + "'count':" + count);
          case "waiting" ->
              product.as(team).ecs("RunTask", named + "'launchType':'FARGATE','count':" + count);
          default ->
              product
                  .as(team)
                  .ecs(
                      "CreateService",
                      named + "'serviceName':'%s','desiredCount':%d".formatted(family, count));
        };
    cluster.advance(A_WHILE);
    return answer;
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "task", "waiting", "service"})
  void workWithoutShareAndSizeIsChargedAndLimitedToTheDefaults(String way) {
    product
        .verb("cluster quota red --ceiling cpu=1024 --default-size cpu=512,memory=64")
        .accepted();
    define(
        "red-soft",
        "'memoryReservation':8,'mountPoints':[{'sourceVolume':'data','containerPath':'/d'}]",
        ",'volumes':[{'name':'data','dockerVolumeConfiguration':{'scope':'shared'}}]");
    start(RED, way, "red-soft", 3).accepted();
    assertThat(cluster.shares().usage("red")).isEqualTo(new Amounts(1_024, 128, 0));

    product.verb("cluster quota red --ceiling cpu=2048").accepted();
    cluster.advance(Duration.ofSeconds(15));
    assertThat(started)
        .hasSize(way.equals("task") ? 2 : 3)
        .allSatisfy(task -> {
          PayloadMessage.OfContainer container = task.containers().getFirst();
          assertThat(task.cpu()).isEqualTo(0.5);
          assertThat(container.memory()).isEqualTo(64);
          assertThat(container.dockerConfig().hostConfig())
              .contains("\"PidsLimit\":4096", "\"MemorySwap\":" + (64 << 20));
          assertThat(container.mountPoints().getFirst().sourceVolume())
              .isEqualTo(task.volumes().getFirst().name())
              .isEqualTo("team.red.data");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "task", "service"})
  void theHostNeedsItsRightAndAHardLimitIsCharged(String way) {
    define("red-wide", "'cpu':100,'memory':256,'memoryReservation':8,'privileged':true", "");
    assertThat(start(RED, way, "red-wide", 1).text()).contains("privileged", "--use-host default");

    start(Product.member("red", ClusterRight.USE_HOST.prefix("default")), way, "red-wide", 1)
        .accepted();
    assertThat(cluster.shares().usage("red")).isEqualTo(new Amounts(100, 256, 0));
  }

  @ParameterizedTest
  @CsvSource({"true, 1024", "false, 0"})
  void onlyTheServiceOfATeamGivesWayToAGuarantee(boolean isOfTeam, long reclaimed) {
    product.verb("cluster quota blue --guarantee cpu=1024").accepted();
    product.verb("cluster preemption on").accepted();
    define("red-web", "'cpu':1024,'memory':16", "");
    start(isOfTeam ? RED : Rights.all("ci"), "service", "red-web", 2).accepted();
    product.verb("batch submit urgent red-web --precedence 1000").accepted();
    cluster.advance(A_WHILE);
    assertThat(cluster.shares().preempted()).as("a rank does not suffice").isEmpty();
    product.verb("batch cancel urgent").accepted();

    product.as(BLUE).verb("batch submit train --image i --cpu 1024 --memory 16").accepted();
    cluster.advance(Duration.ofSeconds(30));
    assertThat(cluster.shares().usage("blue").cpu()).isEqualTo(reclaimed);
  }

  @Test
  void aTeamsDeploymentIsConfinedAndNoTagLeadsOutOfAShare() {
    define("red-web", "'memory':16", "");
    String arn =
        product
            .ecs(
                "CreateService",
                "'serviceName':'web','taskDefinition':'red-web','desiredCount':0,"
                    + "'tags':[{'key':'ordinal:share','value':'red'}]")
            .json()
            .at("/service/serviceArn")
            .asString();
    String untag = "'resourceArn':'" + arn + "','tagKeys':['%s']";
    List<String> writes = List.of(ClusterRight.WRITE_CLUSTER.prefix("default"));
    assertThat(
            product
                .as(new Rights("ci", writes, writes))
                .ecs("UntagResource", untag.formatted("ordinal:share"))
                .text())
        .contains("--use-share red");
    assertThat(product.as(RED).ecs("UntagResource", untag.formatted("ordinal:share")).text())
        .contains("out of share red");

    product
        .as(RED)
        .ecs("UpdateService", "'service':'web','desiredCount':1,'forceNewDeployment':true")
        .accepted();
    cluster.advance(A_WHILE);
    assertThat(cluster.shares().usage("red").cpu()).isEqualTo(256);
    assertThat(product.as(RED).ecs("UntagResource", untag.formatted("aws:ordinal:team")).text())
        .contains("reserved");
  }

  @Test
  void nothingThatATeamNamesLeadsToAnothersWork() {
    define("red", "'memory':16,'portMappings':[{'containerPort':80}]", "");
    Rights blue = Product.member("blue", ClusterRight.READ_FAMILY.prefix("red"));
    String run = "'taskDefinition':'red','clientToken':'same'";
    assertThat(product.as(RED).ecs("RunTask", run).json().requiredAt("/tasks/0/taskArn"))
        .isNotEqualTo(product.as(blue).ecs("RunTask", run).json().requiredAt("/tasks/0/taskArn"));

    String service =
        "'serviceName':'%s','taskDefinition':'red','desiredCount':0,"
            + "'loadBalancers':[{'loadBalancerName':'shop',"
            + "'containerName':'c','containerPort':80}]";
    product.as(RED).ecs("CreateService", service.formatted("a")).accepted();
    product.as(RED).verb("batch submit train red").accepted();
    assertThat(
            List.of(
                product.as(blue).ecs("CreateService", service.formatted("b")),
                product
                    .as(blue)
                    .ecs(
                        "CreateService",
                        "'serviceName':'d','taskDefinition':'red','schedulingStrategy':'DAEMON'"),
                product.as(blue).ecs("RunTask", "'taskDefinition':'red','group':'job:train'"),
                product.as(blue).verb("batch submit next red --after train"),
                product
                    .as(blue)
                    .verb("batch submit next red --env " + GangVariables.NETWORK_MODE + "=host")))
        .allMatch(answer -> answer.text().contains("blue-member may not"));
  }

  @Test
  void aScheduleDoesNotReplaceTheRunOfAnotherTeamsNamesake() {
    String schedule = "batch schedule nightly --image i --cron *~*~*~*~* --overlap replace";
    product.as(RED).verb(schedule).accepted();
    cluster.advanceUntil(() -> !started.isEmpty());
    product.as(RED).verb("batch unschedule nightly").accepted();
    product.as(BLUE).verb(schedule).accepted();
    cluster.advance(Duration.ofSeconds(70));
    assertThat(cluster.running())
        .map(task -> task.entitlement().share())
        .containsExactlyInAnyOrder("red", "blue");
  }

  @Test
  void aPriorityOrdersOnlyTheTeamsOwnJobs() {
    product.verb("cluster preemption on").accepted();
    product.as(BLUE).verb("batch submit other --image i --cpu 2048").accepted();
    cluster.advance(A_WHILE);
    product.as(RED).verb("batch submit early --image i --cpu 2048").accepted();
    product.as(RED).verb("batch submit urgent --image i --cpu 2048 --priority 9").accepted();
    cluster.advance(A_WHILE);
    assertThat(cluster.shares().preempted()).isEmpty();

    product.as(BLUE).verb("batch cancel-all").accepted();
    cluster.advance(A_WHILE);
    assertThat(cluster.running()).map(Task::group).containsExactly("job:urgent");
  }

  @Test
  void workFromBeforeTheTeamGrowsOnlyWithinItsLimitsAndKeepsItsData() {
    define("red-web", "'memory':16},{'name':'side','image':'i','cpu':10,'memory':16", "");
    define(
        "red-db",
        "'memory':16",
        ",'volumes':[{'name':'data','dockerVolumeConfiguration':{'scope':'shared'}}]");
    for (String name : List.of("red-web", "red-db")) {
      product
          .ecs(
              "CreateService",
              "'serviceName':'%s','taskDefinition':'%1$s','desiredCount':0,".formatted(name)
                  + "'tags':[{'key':'ordinal:share','value':'red'}]")
          .accepted();
    }
    product.as(RED).ecs("UpdateService", "'service':'red-web','desiredCount':1").accepted();
    cluster.advance(A_WHILE);
    assertThat(cluster.shares().usage("red").cpu()).isEqualTo(256);
    assertThat(product.as(RED).ecs("UpdateService", "'service':'red-db','desiredCount':1").text())
        .contains("team.red.data");

    product.verb("batch submit old red-web --share red --cpu 8192").accepted();
    product.as(RED).verb("batch cancel old").accepted();
    assertThat(product.as(RED).verb("batch retry old").text()).contains("Submit it again");
  }

  @Test
  void aFileCanBeSubmittedAgainAfterTheDefaultsHaveChanged() {
    String file = Product.json("'name':'one','image':'i'");
    product.as(RED).verb("batch submit-file -", file).accepted();
    product.verb("cluster quota red --default-size cpu=4cores").accepted();
    assertThat(product.as(RED).verb("batch submit-file -", file).text())
        .contains("submitted before");

    define("red-soft", "'memory':16", "");
    assertThat(product.as(RED).verb("cluster explain red-soft").text()).contains("CPU");
  }

  @Test
  void aMemberCannotEnterAPrivilegedRevisionOfItsService() {
    define("red-web", "'memory':16", "");
    start(RED, "service", "red-web", 0).accepted();
    define("red-web", "'memory':16,'privileged':true", "");
    product
        .ecs("UpdateService", "'service':'red-web','taskDefinition':'red-web','desiredCount':1")
        .accepted();
    cluster.advance(A_WHILE);
    Task task = cluster.running().getFirst();
    Catalog seen = cluster.catalog();
    assertThatThrownBy(() ->
            RED.in("default")
                .requireShell(
                    task, seen.tags(ResourceName.of(task)), () -> seen.usableDefinition("red-web")))
        .hasMessageContaining("privileged");
  }

  @Test
  void aGangWithGpusNeedsNoFurtherRightAndItsEndNamesTheCaller() {
    cluster.addInstance(InstanceSpec.of(2_048, 4_096).withGpus(2));
    product.as(RED).verb("batch submit train --image i --gang --count 2 --gpus 1").accepted();
    cluster.advance(A_WHILE);
    assertThat(started).hasSize(2).allMatch(task -> "host".equals(task.networkMode()));

    product.verb("batch cancel train").accepted();
    assertThat(cluster.tasks())
        .allSatisfy(
            task -> assertThat(task.progress().stoppedReason()).endsWith("cancelled by operator"));
  }
}
