package dev.ordinal.demo.model;

/** A resource of a node that tasks share. */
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
