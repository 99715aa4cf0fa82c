package dev.ordinal.manager.protocol;

import com.google.common.collect.ImmutableSortedMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What Ordinal's agent says about its machine: when it connects, after a change, and twice a
 * minute.
 *
 * @param impairment why the machine cannot run tasks; null: it can
 * @param running the ARNs of the tasks that this agent runs
 * @param leftovers the ARNs of other tasks in the engine, which several agents may share
 * @param defects what tasks lack on this machine although they run, each with its cure
 * @param gpuFaults why GPUs must not get tasks, by their IDs
 */
public record AgentStatus(
    @Nullable String impairment,
    List<String> running,
    List<String> leftovers,
    List<String> defects,
    Map<String, String> gpuFaults) {
  public static final String TYPE = "OrdinalAgentStatus";

  /** Is assumed of agents that send none. */
  public static final AgentStatus PLAIN =
      new AgentStatus(null, List.of(), List.of(), List.of(), ImmutableSortedMap.of());

  /** The impairment of an agent that stops its tasks, because it or its machine shuts down. */
  public static final String SHUTTING_DOWN = "it is shutting down";

  public AgentStatus {
    running = List.copyOf(running);
    leftovers = List.copyOf(leftovers);
    defects = defects == null ? List.of() : List.copyOf(defects);
    gpuFaults = gpuFaults == null ? ImmutableSortedMap.of() : ImmutableSortedMap.copyOf(gpuFaults);
  }
}
