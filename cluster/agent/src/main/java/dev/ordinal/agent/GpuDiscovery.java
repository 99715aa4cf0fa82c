package dev.ordinal.agent;

import dev.ordinal.agent.gpu.GpuChecks;
import dev.ordinal.agent.gpu.GpuDriver;
import dev.ordinal.agent.gpu.GpuInventory;
import dev.ordinal.agent.gpu.GpuOffer;
import dev.ordinal.agent.gpu.SmiDriver;
import dev.ordinal.agent.runtime.TimeLimit;
import dev.ordinal.common.Host;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.scheduler.chain.Gpu;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * What an agent finds of the GPUs that it was told to offer, when it starts.
 *
 * @param asked the value of {@code --gpus}
 */
record GpuDiscovery(List<String> asked, GpuDriver driver, GpuInventory found) {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  static GpuDiscovery of(List<String> asked, List<String> before, SmiDriver.Program program)
      throws InterruptedException {
    List<String> expected = asked.contains(GpuOffer.ALL) ? before : asked;
    GpuInventory found;
    try {
      found =
          TimeLimit.call(Host.system(), PATIENCE, () -> new SmiDriver(program).survey(expected));
    } catch (TimeoutException hung) {
      found = GpuInventory.SILENT;
    } catch (ExecutionException unforeseen) {
      throw new IllegalStateException("the answer of nvidia-smi cannot be read", unforeseen);
    }
    return new GpuDiscovery(asked, new SmiDriver(program), found);
  }

  /** Returns the machine with its GPUs, and remembers them for the next agent. */
  static Agent.Machine equip(
      Agent.Machine bare, List<String> asked, Identity identity, SmiDriver.Program program)
      throws InterruptedException {
    boolean isAll = asked.contains(GpuOffer.ALL);
    // An agent of 0.4.0 or older has kept no list.
    List<String> before =
        identity.readGpus().orElse(identity.read().isPresent() && !isAll ? asked : List.of());
    GpuDiscovery discovery = of(asked, before, program);
    GpuOffer offer = GpuOffer.of(asked, discovery.found, before);
    identity.writeGpus(isAll ? offer.ids() : asked);
    return discovery.machine(bare, offer);
  }

  private Agent.Machine machine(Agent.Machine bare, GpuOffer offer) {
    List<Attribute> all = new ArrayList<>(bare.attributes());
    List<String> warnings = new ArrayList<>(offer.warning().stream().toList());
    if (all.stream().noneMatch(each -> each.name().equals(Gpu.MODEL))) {
      found
          .model(offer.ids())
          .ifPresentOrElse(
              model -> all.add(Attribute.of(Gpu.MODEL, model)),
              () -> warnings.add("nvidia-smi names no single model for the GPUs; set --gpu-model"));
    }
    found
        .memoryMib(offer.ids())
        .ifPresent(mib -> all.add(Attribute.of(Capabilities.GPU_MEMORY, mib.toString())));
    if (!warnings.isEmpty()) {
      System.err.println(String.join("; ", warnings));
    }
    // Named IDs need no driver, so that placement can be tried on any machine.
    boolean isUnchecked =
        found.state() == GpuInventory.State.NOT_INSTALLED && !asked.contains(GpuOffer.ALL);
    return new Agent.Machine(
        bare.cluster(),
        bare.cpu(),
        bare.memory(),
        all,
        offer.ids(),
        Optional.of(new GpuChecks(driver, found)).filter(_ -> !isUnchecked));
  }

  /** The words for the first line of an agent, such as {@code , 2 GPUs (Tesla-T4, 15360 MiB)}. */
  static String size(Agent.Machine machine) {
    List<String> facts = new ArrayList<>();
    for (Attribute each : machine.attributes()) {
      if (each.name().equals(Gpu.MODEL)) {
        facts.add(String.valueOf(each.value()));
      } else if (each.name().equals(Capabilities.GPU_MEMORY)) {
        facts.add(each.value() + " MiB");
      }
    }
    int count = machine.gpus().size();
    return count == 0
        ? ""
        : ", %d GPU%s%s"
            .formatted(
                count,
                count == 1 ? "" : "s",
                facts.isEmpty() ? "" : " (" + String.join(", ", facts) + ")");
  }
}
