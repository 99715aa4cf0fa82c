package dev.ordinal.manager.model;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A resource of a container instance: an amount, or the ports in use. */
public record Resource(
    String name,
    String type,
    double doubleValue,
    long longValue,
    int integerValue,
    @Nullable List<String> stringSetValue) {
  public Resource {
    Objects.requireNonNull(name, "name");
  }

  /** CPU units, 1,024 a core. */
  public static final String CPU = "CPU";

  /** MiB. */
  public static final String MEMORY = "MEMORY";

  /** TCP ports in use. */
  public static final String PORTS = "PORTS";

  /** UDP ports in use. */
  public static final String PORTS_UDP = "PORTS_UDP";

  /** The IDs of GPUs. */
  public static final String GPU = "GPU";

  public static Resource amount(String name, long amount) {
    return new Resource(name, "INTEGER", 0, 0, Math.toIntExact(amount), null);
  }

  public static Resource taken(String name, List<String> ports) {
    return new Resource(name, "STRINGSET", 0, 0, 0, List.copyOf(ports));
  }
}
