package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Submission;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import dev.ordinal.testkit.junit.Seeds;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@OrdinalTest
@SpringBootTest
class SchedulingTest {
  @Autowired private Policy policy;

  @Seeds(3)
  void aTaskGoesWhereMostMemoryIsFree(SimulatedCluster cluster) {
    cluster.addInstances(3, 1024, 1024);
    var large = cluster.addInstance(InstanceSpec.of(1024, 4096));
    cluster.submit("roomiest", "one", Submission.of(cluster.define("web", 256, 512)));
    cluster.schedule("roomiest", policy);
    cluster.settle();
    assertThat(cluster.running()).extracting(Task::instanceId).containsExactly(large.id());
  }

  @Test
  void theSchedulerAnnouncesItselfInARealStore(EmbeddedStore store) {
    try (var _ = new Scheduling().scheduler(store.addresses(), policy);
        ClusterStore clusters = new ClusterStore(store.client())) {
      await().atMost(Duration.ofMinutes(1)).until(() -> !clusters.current().schedulers().isEmpty());
    }
  }

  @Test
  void ordinalBringsNoLoggingSetup() {
    assertThat(getClass().getResource("/logback.xml")).isNull();
  }
}
