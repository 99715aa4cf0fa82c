package dev.ordinal.manager.model;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A target of a service: the address and ports of one of its tasks.
 *
 * @param task its ID
 * @param address the IP address at which others reach the instance
 * @param port the host port for the first load balancer or service registry; 0: it has none
 * @param drainingSince when the target was deregistered; the task then finishes its requests. Null:
 *     it is registered and gets new requests
 * @param ports the host ports for all load balancers and registries, by container port and by the
 *     lower-case name of the target group or load balancer. Empty if release 0.2.0 stored it
 */
public record Target(
    String task,
    String address,
    int port,
    @Nullable Moment drainingSince,
    SortedMap<String, Integer> ports) {
  public Target {
    ports =
        Collections.unmodifiableSortedMap(ports == null ? new TreeMap<>() : new TreeMap<>(ports));
  }

  /** A target without named ports. */
  public Target(String task, String address, int port, @Nullable Moment drainingSince) {
    this(task, address, port, drainingSince, new TreeMap<>());
  }

  public boolean isRegistered() {
    return drainingSince == null;
  }

  /** Returns the target deregistered, without new requests from {@code now} on. */
  public Target draining(Moment now) {
    return new Target(task, address, port, now, ports);
  }
}
