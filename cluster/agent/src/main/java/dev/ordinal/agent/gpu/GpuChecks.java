package dev.ordinal.agent.gpu;

/**
 * What an agent needs to check its GPUs.
 *
 * @param atStart the driver's answer before the agent began
 */
public record GpuChecks(GpuDriver driver, GpuInventory atStart) {}
