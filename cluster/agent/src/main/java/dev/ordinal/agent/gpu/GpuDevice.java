package dev.ordinal.agent.gpu;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A GPU or a MIG device.
 *
 * @param index such as {@code 0}, or {@code 0:1} for a MIG device
 * @param uuid the index, if the driver names none
 * @param model with hyphens for spaces and other signs, so that queries can name it
 */
public record GpuDevice(
    String index, String uuid, String model, Kind kind, Figures figures, Optional<GpuFault> fault) {

  /** How processes can use it. */
  public enum Kind {
    PLAIN,
    /** Its compute mode admits one process at a time. */
    EXCLUSIVE,
    /** It is in MIG mode, so only its parts do work. */
    SPLIT,
    /** A MIG device. */
    PART
  }

  /** Each is null if the device does not report it. One with unified memory reports no memory. */
  public record Figures(
      @Nullable Long totalMib, @Nullable Long usedMib, @Nullable Long busyPercent) {
    public static final Figures NONE = new Figures(null, null, null);
  }

  /** The index of the physical GPU. */
  String parent() {
    return index.replaceFirst(":.*", "");
  }

  /** Returns the device with this fault, unless it has one already. */
  GpuDevice with(GpuFault other) {
    return new GpuDevice(index, uuid, model, kind, figures, fault.or(() -> Optional.of(other)));
  }
}
