package dev.ordinal.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.util.List;
import org.junit.jupiter.api.Test;

@OrdinalTest
class ByTypeTest {
  @Test
  void aTaskWaitsForAnInstanceOfItsType(SimulatedCluster cluster) {
    cluster.define("hello", 256, 128);
    cluster.addInstance(InstanceSpec.of(1024, 1024).withType("small"));
    cluster.schedule("by-type", ByType.policy(List.of("one=hello@large")));
    cluster.settle();
    assertEquals(List.of(), cluster.running());

    var large = cluster.addInstance(InstanceSpec.of(8192, 8192).withType("large"));
    cluster.settle();
    assertEquals(large.id(), cluster.running().getFirst().instanceId());
  }
}
