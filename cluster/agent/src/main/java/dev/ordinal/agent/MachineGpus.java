package dev.ordinal.agent;

import dev.ordinal.common.Host;
import java.util.Optional;
import java.util.function.Consumer;

/** What watches the GPUs of a machine. */
record MachineGpus(GpuHealth health, GpuLoad load) {
  /** Empty if the machine has no driver to ask. */
  static Optional<MachineGpus> of(Host host, Agent.Machine machine) {
    return machine
        .gpuChecks()
        .map(checks -> {
          GpuHealth health = new GpuHealth(host, machine.gpus(), checks);
          return new MachineGpus(health, new GpuLoad(host, checks.driver(), health));
        });
  }

  void start(Consumer<Workers.Job> spawn) {
    spawn.accept(health::run);
    spawn.accept(load::run);
  }
}
