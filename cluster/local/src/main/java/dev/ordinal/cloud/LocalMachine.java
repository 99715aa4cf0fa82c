package dev.ordinal.cloud;

import dev.ordinal.agent.Agent;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.services.plan.Traffic;
import java.util.ArrayList;
import java.util.List;

/** The resources of a container instance on this machine: one core and 1 GiB. */
public final class LocalMachine {
  private static final int CPU = 1_024;
  private static final int MEMORY_MIB = 1_024;
  private static final List<String> ZONES = List.of("us-east-1a", "us-east-1b", "us-east-1c");

  private LocalMachine() {}

  /**
   * Returns the description of an instance of {@code cluster}.
   *
   * @param index from 0; determines the zone
   * @param type the instance type to report, such as {@code t2.micro}
   * @param capabilities the attributes that its runtime gives it
   */
  public static Agent.Machine of(
      String cluster, int index, String type, List<Attribute> capabilities) {
    List<Attribute> attributes = new ArrayList<>(capabilities);
    attributes.addAll(
        List.of(
            Attribute.of("ecs.availability-zone", ZONES.get(index % ZONES.size())),
            Attribute.of("ecs.instance-type", type),
            Attribute.of("ecs.os-type", "linux"),
            Attribute.of(Traffic.ADDRESS, "127.0.0.1")));
    return new Agent.Machine(cluster, CPU, MEMORY_MIB, attributes);
  }
}
