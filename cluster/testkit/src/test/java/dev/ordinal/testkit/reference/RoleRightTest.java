package dev.ordinal.testkit.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ManagerVersion;
import dev.ordinal.manager.catalog.TaskRoles;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.TaskRole;
import dev.ordinal.manager.placement.NoEffect;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member of the team red names the role app in every way, first without the right. */
class RoleRightTest {
  private static final String CONTAINER =
      "'containerDefinitions':[{'name':'c','image':'i','cpu':64,'memory':64}]";

  @AutoClose private final SimulatedCluster cluster = SimulatedCluster.start();
  private final Product admin = new Product(cluster);

  @BeforeEach
  void define() {
    cluster.addInstance(InstanceSpec.of(1_024, 1_024));
    admin.ecs("RegisterTaskDefinition", "'family':'red-plain'," + CONTAINER).accepted();
    admin
        .ecs(
            "RegisterTaskDefinition",
            "'family':'red-app','taskRoleArn':'arn:aws:iam::000000000000:role/a/app'," + CONTAINER)
        .accepted();
  }

  private Product.Answer use(Rights caller, String way) {
    Product product = admin.as(caller);
    return switch (way) {
      case "definition" ->
          product.ecs(
              "RegisterTaskDefinition", "'family':'red-new','taskRoleArn':'app'," + CONTAINER);
      case "task" -> product.ecs("RunTask", "'taskDefinition':'red-app'");
      case "override" ->
          product.ecs("RunTask", "'taskDefinition':'red-plain','overrides':{'taskRoleArn':'app'}");
      case "start" ->
          product.ecs(
              "StartTask",
              "'taskDefinition':'red-app','containerInstances':['%s']"
                  .formatted(cluster.instances().getFirst().id()));
      case "service" ->
          product.ecs(
              "CreateService", "'serviceName':'s','taskDefinition':'red-app','desiredCount':1");
      case "update" -> {
        String name = "s" + cluster.catalog().order();
        product
            .ecs(
                "CreateService",
                "'serviceName':'%s','taskDefinition':'red-plain','desiredCount':1".formatted(name))
            .accepted();
        yield product
            .as(caller)
            .ecs("UpdateService", "'service':'%s','taskDefinition':'red-app'".formatted(name));
      }
      case "job" -> product.verb("batch submit j red-app");
      case "schedule" -> product.verb("batch schedule n red-app --cron @hourly");
      case "job definition" ->
          product.batch(
              "RegisterJobDefinition",
              "'jobDefinitionName':'red-job','type':'container',"
                  + "'containerProperties':{'image':'i','vcpus':1,'memory':16,'jobRoleArn':'app'}");
      default -> throw new IllegalArgumentException(way);
    };
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "definition",
        "task",
        "override",
        "start",
        "service",
        "update",
        "job",
        "schedule",
        "job definition"
      })
  void everyWayNeedsTheRight(String way) {
    Product.Answer refusal = use(Product.member("red", ClusterRight.USE_ROLE.prefix("other")), way);

    assertThat(refusal.isAccepted()).isFalse();
    assertThat(refusal.text()).contains("may not use the task role app", "--use-role app");
    use(Product.member("red", ClusterRight.USE_ROLE.prefix("ap*")), way).accepted();
  }

  @Test
  void anOverrideReplacesTheRoleAndNobodyCanSetItsTag() {
    admin
        .ecs("RunTask", "'taskDefinition':'red-app','overrides':{'taskRoleArn':'other'}")
        .accepted();
    cluster.advance(Duration.ofSeconds(5));

    assertThat(cluster.running())
        .map(task -> TaskRoles.of(cluster.catalog(), task))
        .containsExactly(Optional.of("other"));
    assertThat(
            admin
                .ecs(
                    "RunTask",
                    "'taskDefinition':'red-app','tags':[{'key':'%s','value':'%s'}]"
                        .formatted(TaskRole.OVERRIDDEN.key(), TaskRole.OVERRIDDEN.value()))
                .isAccepted())
        .isFalse();
  }

  @Test
  void aRoleThatWasNeverCheckedGivesNothingAndTheUserIsTold() {
    Versions.putManager(cluster.store(), ManagerVersion.at("http://old:7500", "0.9.0"));
    assertThat(
            admin
                .ecs(
                    "RegisterTaskDefinition", "'family':'red-old','taskRoleArn':'app'," + CONTAINER)
                .text())
        .contains("The taskRoleArn has no effect");

    use(Product.member("red"), "override").accepted();
    admin.as(Product.member("red")).ecs("RunTask", "'taskDefinition':'red-old'").accepted();
    cluster.advance(Duration.ofSeconds(5));

    assertTwoTasksWhoseRoleHasNoEffect();
  }

  private void assertTwoTasksWhoseRoleHasNoEffect() {
    assertThat(cluster.running())
        .hasSize(2)
        .allSatisfy(task -> {
          assertThat(TaskRoles.of(cluster.catalog(), task)).isEmpty();
          assertThat(NoEffect.includes(task, "taskRoleArn")).isTrue();
        });
  }

  @Test
  void aRoleWithoutAValidNameGivesNothingAndTheUserIsTold() {
    assertThat(
            admin
                .ecs("RegisterTaskDefinition", "'family':'f','taskRoleArn':'a/b c'," + CONTAINER)
                .accepted()
                .text())
        .contains("The taskRoleArn has no effect", "1 to 64 letters");

    admin.ecs("RunTask", "'taskDefinition':'f'").accepted();
    admin
        .ecs("RunTask", "'taskDefinition':'red-plain','overrides':{'taskRoleArn':'a/b c'}")
        .accepted();
    cluster.advance(Duration.ofSeconds(5));

    assertTwoTasksWhoseRoleHasNoEffect();
  }
}
