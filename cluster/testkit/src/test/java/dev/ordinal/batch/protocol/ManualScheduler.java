package dev.ordinal.batch.protocol;

import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.batch.policy.SchedulerState;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.PlanRequest;
import dev.ordinal.proto.scheduler.v1.PlanResult;
import dev.ordinal.proto.scheduler.v1.Refusal;
import dev.ordinal.proto.scheduler.v1.State;
import dev.ordinal.proto.scheduler.v1.StateRequest;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.List;

/** A copy of the scheduler {@code mine}, whose calls a test makes one by one. */
record ManualScheduler(SimulatedCluster cluster, SchedulerState state) {
  ManualScheduler(SimulatedCluster cluster) {
    this(cluster, new SchedulerState());
  }

  /** Reads the state, and returns its last part. */
  State read() {
    State part;
    do {
      String request =
          ProtocolJson.write(
              StateRequest.newBuilder()
                  .setScheduler("mine")
                  .setCursor(state.cursor())
                  .setWakeAt(0)
                  .build());
      part =
          ProtocolJson.readAnswer(
                  cluster.call(ProtocolJson.GET_STATE, request).toString(), State.newBuilder())
              .build();
      state.apply(part);
    } while (part.getMore());
    return part;
  }

  /** Reads the state, and returns one of its jobs. */
  Job job(String id) {
    read();
    return state.jobs().stream().filter(job -> job.getId().equals(id)).findAny().orElseThrow();
  }

  List<Refusal.Cause> commit(JobPlan plan) {
    return commit(plan.answering(state));
  }

  /** Returns the causes of the refused items. */
  List<Refusal.Cause> commit(Plan plan) {
    String request =
        ProtocolJson.write(PlanRequest.newBuilder().setScheduler("mine").setPlan(plan).build());
    return ProtocolJson.readAnswer(
            cluster.call(ProtocolJson.COMMIT_PLAN, request).toString(), PlanResult.newBuilder())
        .getRefusalsList()
        .stream()
        .map(Refusal::getCause)
        .toList();
  }
}
