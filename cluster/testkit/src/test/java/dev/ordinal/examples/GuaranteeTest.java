package dev.ordinal.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import org.junit.jupiter.api.Test;

@OrdinalTest
class GuaranteeTest {
  @Test
  void aTeamTakesItsGuaranteeBackFromAGuest(SimulatedCluster cluster) {
    cluster.define("work", 256, 128);
    cluster.addInstances(1, 1024, 1024);
    cluster.shares().setPreemption(true);
    cluster.shares().setQuota("team", Amounts.NONE.withCpu(256), Amounts.UNLIMITED);
    cluster.jobs().submit("crawl", JobSpec.of("work", 4).withShare("guest"));
    cluster.settle();

    cluster.jobs().submit("train", JobSpec.of("work", 1).withShare("team"));
    cluster.settle();
    assertEquals(256, cluster.shares().usage("team").cpu());
    assertEquals(1, cluster.jobs().progress("crawl").waiting());
    assertEquals("job:train", cluster.shares().preempted().getFirst().byGroup());

    cluster.jobs().cancel("train");
    cluster.settle();
    assertEquals(4, cluster.jobs().progress("crawl").started());
  }
}
