package dev.ordinal.batch.policy;

import com.google.common.base.Utf8;
import com.google.protobuf.Message;
import dev.ordinal.batch.protocol.ProtocolJson;
import dev.ordinal.common.Internal;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.PlanRequest;
import dev.ordinal.proto.scheduler.v1.PlanResult;
import dev.ordinal.proto.scheduler.v1.Refusal;
import dev.ordinal.proto.scheduler.v1.State;
import dev.ordinal.proto.scheduler.v1.StateRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs a policy against managers: it reads the state, asks the policy, and commits its plan. */
@Internal
public final class PolicyLoop {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyLoop.class);

  /** A request has at most 1 MiB. */
  private static final int PLAN_BYTES_MAX = 1_000_000;

  private final ManagerClient managers;
  private final String cluster;
  private final String scheduler;
  private final JobPolicy policy;
  private final SchedulerState state = new SchedulerState();
  private PlanResult result = PlanResult.getDefaultInstance();

  public PolicyLoop(ManagerClient managers, String cluster, String scheduler, JobPolicy policy) {
    this.managers = managers;
    this.cluster = cluster;
    this.scheduler = scheduler;
    this.policy = policy;
  }

  /**
   * Makes one plan. It waits for a change, and for as long as no manager answers.
   *
   * @throws EcsException if a manager refuses the scheduler, or the plan is malformed
   */
  public void step() throws InterruptedException {
    StateRequest.Builder request =
        StateRequest.newBuilder().setCluster(cluster).setScheduler(scheduler);
    if (result.hasWakeAt()) {
      request.setWakeAt(result.getWakeAt());
    }
    read(request);
    result = commit(policy.plan(state).answering(state));
    warnOfMistakes();
    state.planned(result.getRefusalsList());
  }

  private void read(StateRequest.Builder request) throws InterruptedException {
    State part;
    do {
      part =
          call(
                  ProtocolJson.GET_STATE,
                  request.setCursor(state.cursor()).build(),
                  State.newBuilder())
              .build();
      state.apply(part);
    } while (part.getMore());
  }

  /** Sends as many items as fit into a request, and counts the others as refused. */
  private PlanResult commit(Plan whole) throws InterruptedException {
    Plan sent = whole;
    while ((sent.getItemsCount() > 1 || sent.getItemsList().stream().anyMatch(Item::getQueues))
        && Utf8.encodedLength(ProtocolJson.write(sent)) > PLAN_BYTES_MAX) {
      sent =
          sent.toBuilder()
              .clearItems()
              .addAllItems(sent.getItemsList().subList(0, sent.getItemsCount() / 2))
              .build();
    }
    PlanResult.Builder answer =
        call(
            ProtocolJson.COMMIT_PLAN,
            PlanRequest.newBuilder()
                .setCluster(cluster)
                .setScheduler(scheduler)
                .setPlan(sent)
                .build(),
            PlanResult.newBuilder());
    for (Item unsent : whole.getItemsList().subList(sent.getItemsCount(), whole.getItemsCount())) {
      answer.addRefusals(
          Refusal.newBuilder()
              .setJob(unsent.getJob())
              .setCause(Refusal.Cause.LIMIT)
              .setMessage("A plan has at most 1 MiB. Repeat this item in the next."));
    }
    return answer.build();
  }

  private void warnOfMistakes() {
    result.getRefusalsList().stream()
        .filter(each -> each.getCause() == Refusal.Cause.INVALID)
        .findFirst()
        .filter(first -> !state.refusals().contains(first))
        .ifPresent(first ->
            LOG.atWarn()
                .addKeyValue("job", Printable.of(first.getJob()))
                .addKeyValue("reason", Printable.line(first.getMessage()))
                .log("an item of the plan is not valid"));
  }

  private <B extends Message.Builder> B call(String operation, Message request, B answer)
      throws InterruptedException {
    JsonNode body = JsonMapper.shared().readTree(ProtocolJson.write(request));
    return ProtocolJson.readAnswer(managers.call(operation, body).toString(), answer);
  }
}
