package dev.ordinal.testkit.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Key;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.timers.HostGrants;
import dev.ordinal.scheduler.chain.ImageNeed;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two teams submit work before they may use the cluster's only instance, which has no Docker. */
class LateHostGrantTest {
  private static final String USE_HOST = ClusterRight.USE_HOST.prefix("default");

  private final SimulatedCluster cluster = SimulatedCluster.start();
  private final Product product = new Product(cluster);
  private final List<AccessRule> rules = new ArrayList<>(List.of(new AccessRule.Enforced()));

  @BeforeEach
  void addMachineAndTeams() {
    SimulatedInstance instance =
        cluster.addInstance(InstanceSpec.of(2_048, 4_096).withAttribute(ImageNeed.STAND_IN, ""));
    product
        .ecs(
            "DeleteAttributes",
            "'attributes':[{'name':'%s','targetId':'%s'}]"
                .formatted(Capabilities.PRIVILEGED, instance.id()))
        .accepted();
    grant("red", ClusterRight.TEAM.prefix("default/red"), "ann", "bob");
    grant("blue", ClusterRight.TEAM.prefix("default/blue"), "cleo");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"job", "large job", "task", "service"})
  void workStartsOnceItsWholeTeamHasTheRight(String kind) {
    submit("red", kind);
    submit("blue", kind);
    assertThat(sharesThatRun()).isEmpty();

    grant("trusted", USE_HOST, "ann");
    assertThat(sharesThatRun()).as("the work may be that of bob").isEmpty();
    rules.remove(new AccessRule.Member("red", "bob"));
    assertThat(sharesThatRun()).as("also after bob has left").isEmpty();

    grant("red", USE_HOST);
    assertThat(sharesThatRun()).containsExactly("red");
  }

  @Test
  void workOfARoleThatHasLeftTheTeamGetsTheRightOnlyByANewGrant() {
    String team = ClusterRight.TEAM.prefix("default/red");
    grant("red", USE_HOST);
    grant("interns", team, "dan");
    submit("red", "job");
    assertThat(sharesThatRun()).isEmpty();

    revoke("interns", team);
    assertThat(sharesThatRun()).isEmpty();
    revoke("red", USE_HOST);
    assertThat(sharesThatRun()).isEmpty();

    grant("red", USE_HOST);
    assertThat(sharesThatRun()).containsExactly("red");
  }

  @Test
  void workStartsOnceTheLastRoleOfItsTeamHasTheRight() {
    String team = ClusterRight.TEAM.prefix("default/red");
    grant("interns", team, "dan");
    grant("guests", team, "eve");
    submit("red", "job");
    grant("red", USE_HOST);
    assertThat(sharesThatRun()).isEmpty();
    revoke("guests", team);
    assertThat(sharesThatRun()).isEmpty();

    grant("interns", USE_HOST);
    assertThat(sharesThatRun()).containsExactly("red");
  }

  @Test
  void theRightToChangeTheClusterIsNotExtendedToWaitingWork() {
    submit("red", "job");
    grant("red", ClusterRight.WRITE_CLUSTER.prefix("default"));
    assertThat(sharesThatRun()).isEmpty();
  }

  @Test
  void aServiceThatRunsKeepsItsLimits() {
    cluster.addInstance(InstanceSpec.of(2_048, 4_096));
    submit("red", "service");
    assertThat(sharesThatRun()).containsExactly("red");

    grant("red", USE_HOST);
    assertThat(sharesThatRun()).containsExactly("red");
    assertThat(Confinement.in(cluster.catalog().tags(ResourceName.ofService("default", "red"))))
        .hasValueSatisfying(terms -> assertThat(terms.usesHost()).isFalse());
  }

  private void grant(String role, String prefix, String... members) {
    rules.add(new AccessRule.Grant(role, AccessRule.Right.WRITE, Key.of(prefix)));
    for (String member : members) {
      rules.add(new AccessRule.Member(role, member));
    }
  }

  private void revoke(String role, String prefix) {
    rules.remove(new AccessRule.Grant(role, AccessRule.Right.WRITE, Key.of(prefix)));
  }

  private void submit(String team, String kind) {
    product
        .ecs(
            "RegisterTaskDefinition",
            "'family':'%s','containerDefinitions':[{'name':'c','image':'i','cpu':512,'memory':16}]"
                .formatted(team))
        .accepted();
    Product member = product.as(Product.member(team));
    String definition = "'taskDefinition':'%s',".formatted(team);
    Product.Answer answer =
        switch (kind) {
          case "job" -> member.verb("batch submit %s %1$s".formatted(team));
          case "large job" -> member.verb("batch submit %s %1$s --count 1000".formatted(team));
          case "task" -> member.ecs("RunTask", definition + "'launchType':'FARGATE'");
          default ->
              member.ecs(
                  "CreateService",
                  definition + "'serviceName':'%s','desiredCount':1".formatted(team));
        };
    answer.accepted();
  }

  private List<String> sharesThatRun() {
    new HostGrants(cluster.store(), () -> rules).run();
    cluster.advance(Duration.ofSeconds(15));
    return cluster.tasks().stream().map(task -> task.entitlement().share()).distinct().toList();
  }
}
