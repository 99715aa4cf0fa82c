package dev.ordinal.agent.gpu;

/**
 * Why a GPU must not get tasks.
 *
 * @param reason a clause for people, with the remedy if one is known
 * @param isFatal whether running work cannot go on either
 */
public record GpuFault(String reason, boolean isFatal) {
  static GpuFault fatal(String reason) {
    return new GpuFault(reason, true);
  }

  static GpuFault forNewTasks(String reason) {
    return new GpuFault(reason, false);
  }
}
