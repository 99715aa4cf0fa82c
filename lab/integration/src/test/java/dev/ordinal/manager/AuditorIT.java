package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.manager.audit.Promises;
import dev.ordinal.manager.audit.RuleViolation;
import dev.ordinal.manager.program.Auditor;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real store, in which somebody writes what no manager or scheduler would. */
class AuditorIT {
  @TempDir private Path folder;

  private TestManager manager;
  private OrdinalClient client;

  @BeforeEach
  void start() {
    manager = TestManager.start(folder);
    client = OrdinalClient.connect(manager.storeAddresses());
  }

  @AfterEach
  void stop() {
    client.close();
    manager.close();
  }

  private long commit(Operation operation) {
    Outcome outcome = client.commit(Transaction.blind().operation(operation).build());
    return ((Outcome.Committed) outcome).order().value();
  }

  @Test
  void roomThatNoTaskHasIsMissedAtTheOrderIdThatTookIt() throws Exception {
    EcsClient ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    String instance =
        ecs.call(
                "RegisterContainerInstance",
                "{'totalResources': [{'name': 'CPU', 'integerValue': 1024}]}")
            .path("containerInstance")
            .path("containerInstanceArn")
            .asString();
    try (Auditor auditor = Auditor.start(client, Promises.NONE)) {
      assertThat(auditor.violations()).isEmpty();
      String id = instance.substring(instance.lastIndexOf('/') + 1);
      long order = commit(Operation.add(Key.of("ecs/free/default/%s/cpu".formatted(id)), -1));
      assertThat(auditor.violations())
          .singleElement()
          .returns(order, RuleViolation::order)
          .returns(RuleViolation.Kind.ROOM, RuleViolation::kind);
    }
  }

  @Test
  void whatCannotBeReadIsNoPass() {
    manager.stopManager();
    long _ = commit(Operation.put(Key.of("ecs/tasks/default/any"), Value.of("no JSON")));
    try (Auditor auditor = Auditor.start(client, Promises.NONE)) {
      assertThatThrownBy(auditor::violations).isInstanceOf(IllegalStateException.class);
    }
  }
}
