package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
@Internal
public record Target(
    String task,
    String address,
    int port,
    @Nullable Moment drainingSince,
    SortedMap<String, Integer> ports) {
  private static final Pattern TARGET_GROUP = Pattern.compile(".*:targetgroup/([^/]+).*");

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

  /** The name of a load balancer's port in {@link #ports}. */
  public static String portName(Service.LoadBalancer balancer) {
    String text =
        String.valueOf(
            balancer.targetGroupArn() == null
                ? balancer.loadBalancerName()
                : balancer.targetGroupArn());
    Matcher group = TARGET_GROUP.matcher(text);
    return (group.matches() ? group.group(1) : text).toLowerCase(Locale.ROOT);
  }
}
