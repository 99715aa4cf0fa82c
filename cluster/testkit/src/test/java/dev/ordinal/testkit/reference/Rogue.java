package dev.ordinal.testkit.reference;

import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.batch.policy.SchedulerState;
import dev.ordinal.batch.protocol.ProtocolJson;
import dev.ordinal.proto.scheduler.v1.Item;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.PlanRequest;
import dev.ordinal.proto.scheduler.v1.State;
import dev.ordinal.proto.scheduler.v1.StateRequest;
import dev.ordinal.testkit.reference.model.Reference;
import dev.ordinal.testkit.reference.model.Terms.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A custom scheduler that sends random, stale and endless plans. They also name the work of others.
 * A second copy answers every state with an empty plan, so the cluster rests between two bursts.
 */
final class Rogue {
  static final String NAME = "rogue";

  private static final int RESERVATION_SECONDS = 125;

  private final World world;
  private final SchedulerState state = new SchedulerState();
  private final List<Plan> sent = new ArrayList<>();

  Rogue(World world) {
    this.world = world;
    world.cluster.jobs().schedule(NAME, _ -> new JobPlan());
  }

  /** Sends plans without a pause. */
  void burst() {
    for (int left = world.oneOf(List.of(1, 1, 3, 30)); left > 0; left--) {
      read();
      sent.add(!sent.isEmpty() && world.oneIn(4) ? world.oneOf(sent) : randomPlan());
      commit(sent.getLast());
    }
    read();
    commit(new JobPlan().answering(state));
    if (!world.model.isServed(Kind.JOB) && !state.jobs(Job.Phase.STARTING).isEmpty()) {
      world.disturb(RESERVATION_SECONDS); // Nobody starts the successors.
    }
  }

  private void read() {
    String request =
        ProtocolJson.write(
            StateRequest.newBuilder()
                .setScheduler(NAME)
                .setCursor(state.cursor())
                .setWakeAt(0)
                .build());
    state.apply(
        ProtocolJson.readAnswer(
                world.cluster.call(ProtocolJson.GET_STATE, request).toString(), State.newBuilder())
            .build());
    for (Job job : state.jobs()) {
      Reference.require(
          !world.model.work.containsKey(job.getName())
              || world.model.named(job.getName()).hasCustomScheduler,
          "a custom scheduler sees %s",
          job.getId());
    }
  }

  private Plan randomPlan() {
    Set<String> names = new TreeSet<>();
    state.jobs().forEach(job -> names.add(job.getId()));
    world.any(world.model.work.keySet().stream()).ifPresent(names::add);
    List<Item> items =
        new ArrayList<>(names.stream().filter(_ -> !world.oneIn(4)).map(this::randomItem).toList());
    Collections.shuffle(items, world.random);
    return Plan.newBuilder()
        .setOrder(state.order() + (world.oneIn(10) ? 1_000 : 0))
        .addAllItems(items)
        .build();
  }

  private Item randomItem(String job) {
    Item.Action action =
        world.oneOf(
            List.of(
                Item.Action.START,
                Item.Action.START,
                Item.Action.START,
                Item.Action.SUSPEND,
                Item.Action.MOVE,
                Item.Action.WAIT));
    Item.Builder item = Item.newBuilder().setJob(job).setAction(action);
    if (action == Item.Action.MOVE || (action == Item.Action.START && world.oneIn(2))) {
      for (int left = world.oneOf(List.of(1, 1, 2)); left > 0; left--) {
        item.addInstances(world.oneIn(10) ? "no/such" : world.oneOf(world.machines).id());
      }
    }
    return item.build();
  }

  private void commit(Plan plan) {
    String request =
        ProtocolJson.write(PlanRequest.newBuilder().setScheduler(NAME).setPlan(plan).build());
    world.product.log(
        request
            + " -> "
            + world.cluster.call(ProtocolJson.COMMIT_PLAN, request).findValuesAsString("cause"));
  }
}
