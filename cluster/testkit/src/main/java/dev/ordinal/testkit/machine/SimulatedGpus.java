package dev.ordinal.testkit.machine;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.gpu.GpuActivity;
import dev.ordinal.agent.gpu.GpuChecks;
import dev.ordinal.agent.gpu.GpuDevice;
import dev.ordinal.agent.gpu.GpuDriver;
import dev.ordinal.agent.gpu.GpuInventory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The GPU driver of a simulated machine. It reports health, but no use. */
public final class SimulatedGpus implements GpuDriver {
  /** What a CUDA program exits with when its GPU is gone. */
  private static final int CUDA_ERROR = 1;

  private final SimulatedEngine engine;
  private final Set<String> lost = new TreeSet<>();

  SimulatedGpus(SimulatedEngine engine) {
    this.engine = engine;
  }

  /** The machine as a new agent finds it. */
  public Agent.Machine checked() {
    Agent.Machine own = engine.machine();
    boolean hangs = engine.has(SimulatedEngine.Defect.HANGS_IN_GPU_CHECKS);
    return new Agent.Machine(
        own.cluster(),
        own.cpu(),
        own.memory(),
        own.attributes(),
        own.gpus(),
        Optional.of(new GpuChecks(this, hangs ? GpuInventory.SILENT : inventory()))
            .filter(_ -> !own.gpus().isEmpty()));
  }

  /** Takes a GPU off the bus. */
  public void lose(String id) {
    lost.add(id);
    engine.running().forEach(this::strike);
  }

  public void repair(String id) {
    lost.remove(id);
  }

  /** Lets a program fail if it has a lost GPU. Only the driver shows that it is not to blame. */
  void strike(SimulatedContainer run) {
    if (run.task().gpuIds(run.definition().name()).stream().anyMatch(lost::contains)) {
      run.exit(CUDA_ERROR);
    }
  }

  @Override
  public GpuInventory survey(List<String> expected) throws InterruptedException {
    engine.awaitEndOf(SimulatedEngine.Defect.HANGS_IN_GPU_CHECKS);
    return inventory();
  }

  private GpuInventory inventory() {
    List<GpuDevice> listed =
        engine.machine().gpus().stream()
            .filter(id -> !lost.contains(id))
            .map(id ->
                new GpuDevice(
                    id,
                    id,
                    "simulated",
                    GpuDevice.Kind.PLAIN,
                    GpuDevice.Figures.NONE,
                    Optional.empty()))
            .toList();
    return lost.isEmpty()
        ? new GpuInventory(listed, GpuInventory.State.COMPLETE, "")
        : new GpuInventory(listed, GpuInventory.State.INCOMPLETE, "it has a simulated fault");
  }

  @Override
  public List<GpuActivity.Memory> processes() {
    return List.of();
  }

  @Override
  public List<GpuActivity.Load> loads() {
    return List.of();
  }
}
