package dev.ordinal.demo.model;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.function.ObjLongConsumer;

/**
 * A task on a node.
 *
 * @param devices the devices it takes its share of, or takes whole
 */
public record Placement(PendingTask task, Node node, DeviceSet devices) {
  public Placement {
    checkArgument(
        devices.size() == task.request().gpus(),
        "task %s asks for %s devices, not for the %s of {%s}",
        task.name(),
        task.request().gpus(),
        devices.size(),
        devices);
    checkArgument(
        devices.mask() >>> node.shape().gpus() == 0,
        "node %s has %s devices, too few for the indices {%s}",
        node.name(),
        node.shape().gpus(),
        devices);
  }

  /** Passes each resource that the task uses, and the amount, to {@code claim}. */
  public void forEachClaim(ObjLongConsumer<NodeResource> claim) {
    ResourceRequest request = task.request();
    if (request.cpuMilli() > 0) {
      claim.accept(new NodeResource.Cpu(), request.cpuMilli());
    }
    if (request.memoryMib() > 0) {
      claim.accept(new NodeResource.Memory(), request.memoryMib());
    }
    devices
        .indices()
        .forEach(index -> claim.accept(new NodeResource.Gpu(index), request.gpuMilli()));
  }
}
