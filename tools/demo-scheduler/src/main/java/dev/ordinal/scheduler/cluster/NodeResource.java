package dev.ordinal.scheduler.cluster;

/** One thing of a node that is divided among tasks: each is a counter of its own in the store. */
public sealed interface NodeResource {
  /** In thousandths of a core. */
  record Cpu() implements NodeResource {}

  /** In mebibytes. */
  record Memory() implements NodeResource {}

  /**
   * In thousandths of the device.
   *
   * @param index from 0 to {@link DeviceSet#DEVICES_MAX} - 1
   */
  record Gpu(int index) implements NodeResource {
    public Gpu {
      Check.range("device index", index, 0, DeviceSet.DEVICES_MAX - 1);
    }
  }
}
