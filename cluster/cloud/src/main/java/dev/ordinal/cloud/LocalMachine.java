package dev.ordinal.cloud;

import dev.ordinal.agent.Agent;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.services.plan.Traffic;
import java.util.ArrayList;
import java.util.List;

/**
 * The size of a container instance on this machine.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 */
public record LocalMachine(int cpu, int memory) {
  /** One core and 1 GiB. */
  public static final LocalMachine USUAL = new LocalMachine(1_024, 1_024);

  private static final List<String> ZONES = List.of("us-east-1a", "us-east-1b", "us-east-1c");

  /**
   * Returns the description of an instance of {@code cluster}.
   *
   * @param index from 0; determines the zone
   * @param type the instance type to report, such as {@code t2.micro}
   * @param added further attributes
   */
  public Agent.Machine in(String cluster, int index, String type, Attribute... added) {
    List<Attribute> attributes = new ArrayList<>(List.of(added));
    attributes.addAll(
        List.of(
            Attribute.of("ecs.availability-zone", ZONES.get(index % ZONES.size())),
            Attribute.of("ecs.instance-type", type),
            Attribute.of(Traffic.ADDRESS, "127.0.0.1")));
    return new Agent.Machine(cluster, cpu, memory, attributes);
  }
}
