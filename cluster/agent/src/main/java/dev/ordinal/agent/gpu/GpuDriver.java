package dev.ordinal.agent.gpu;

import java.util.List;

/** Asks the driver of a machine's GPUs. Each call may take minutes. */
public interface GpuDriver {
  /**
   * Lists the GPUs with their health.
   *
   * @param expected IDs to ask for one by one if the whole list is in doubt
   */
  GpuInventory survey(List<String> expected) throws InterruptedException;

  /** The processes that compute on GPUs, as far as the driver tells. */
  List<GpuActivity.Memory> processes() throws InterruptedException;

  /** How busy each process keeps its GPU; empty if the driver does not tell. */
  List<GpuActivity.Load> loads() throws InterruptedException;
}
