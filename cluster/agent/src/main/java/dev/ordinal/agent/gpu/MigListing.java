package dev.ordinal.agent.gpu;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the MIG devices from {@code nvidia-smi -L}, as no query lists them. */
final class MigListing {
  private static final Pattern GPU = Pattern.compile("GPU (\\d+): (.*) \\(UUID: .*");
  private static final Pattern PART =
      Pattern.compile("\\s+(MIG \\S+)\\s+Device\\s+(\\d+): \\(UUID: (MIG-[^\\s)]+)\\)\\s*");

  /** The name of a profile, such as {@code 3g.71gb}, has its memory, rounded up. */
  private static final Pattern SIZE = Pattern.compile("\\.(\\d{1,6})gb");

  private static final long MIB_A_GIB = 1_024;

  private MigListing() {}

  /** Returns the MIG devices, each with the fault of its GPU. */
  static List<GpuDevice> parts(String listing, List<GpuDevice> gpus) {
    List<GpuDevice> parts = new ArrayList<>();
    Optional<Matcher> parent = Optional.empty();
    for (String line : listing.lines().toList()) {
      Matcher part = PART.matcher(line);
      if (part.matches()) {
        parent.ifPresent(gpu -> parts.add(part(gpu, part, gpus)));
      } else {
        parent = Optional.of(GPU.matcher(line)).filter(Matcher::matches);
      }
    }
    return parts;
  }

  private static GpuDevice part(Matcher gpu, Matcher part, List<GpuDevice> gpus) {
    Matcher size = SIZE.matcher(part.group(1));
    return new GpuDevice(
        gpu.group(1) + ":" + part.group(2),
        part.group(3),
        SmiRow.model(gpu.group(2) + " " + part.group(1)),
        GpuDevice.Kind.PART,
        size.find()
            ? new GpuDevice.Figures(Long.parseLong(size.group(1)) * MIB_A_GIB, null, null)
            : GpuDevice.Figures.NONE,
        gpus.stream()
            .filter(each -> each.index().equals(gpu.group(1)))
            .findFirst()
            .flatMap(GpuDevice::fault));
  }
}
