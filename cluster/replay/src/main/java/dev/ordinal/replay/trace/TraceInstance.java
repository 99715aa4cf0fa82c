package dev.ordinal.replay.trace;

import dev.ordinal.manager.model.Attribute;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.List;

/**
 * An instance of a trace.
 *
 * @param registered when its capacity counts
 * @param closed when it takes no new task because it drains or has no agent, in order
 */
public record TraceInstance(
    String name,
    Resources capacity,
    List<Attribute> attributes,
    Period registered,
    List<Period> closed) {
  public TraceInstance {
    attributes = List.copyOf(attributes);
    closed = List.copyOf(closed);
  }

  /** An instance that takes tasks all the time. */
  public TraceInstance(String name, Resources capacity, List<Attribute> attributes) {
    this(name, capacity, attributes, Period.ALWAYS, List.of());
  }

  public int gpus() {
    return (int) (capacity.gpuMilli() / Gpu.WHOLE);
  }

  /** Returns the model of its GPUs; empty if it names none. */
  public String gpuModel() {
    return attributes.stream()
        .filter(each -> each.name().equals(Gpu.MODEL))
        .map(each -> String.valueOf(each.value()))
        .findFirst()
        .orElse("");
  }
}
