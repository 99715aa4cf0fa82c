package dev.ordinal.experiment.stored;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Mode;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Transaction;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.experiment.plan.NodeChoice;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes a plan as a transaction with one group per task. A group is accepted only if its task has
 * no placement yet.
 *
 * <p>Every mode changes the bounded counters, so no node is ever overcommitted. {@link
 * Detection#RESOURCE} checks nothing else. {@link Detection#NODE} also requires that no candidate
 * node got another placement, for which each placement rewrites the node's record. {@link
 * Detection#JOURNAL} requires that nothing at all has committed.
 */
public record PlanWriter(String scheduler, PlanShape shape) {
  public static final String PLAN = "plan";

  /**
   * Writes a plan.
   *
   * @param name stays with the transaction as its label {@link #PLAN}, by which its author knows it
   *     again in the journal
   */
  public Transaction write(String name, List<NodeChoice> members, ReadPoint point) {
    Transaction.Builder builder =
        switch (shape.detection()) {
          case RESOURCE -> Transaction.blind();
          case NODE -> Transaction.reading(point.history(), point.order());
          case JOURNAL -> Transaction.reading(point.history(), point.order()).mode(Mode.JOURNAL);
        };
    builder.policy(
        switch (shape.commit()) {
          case INCREMENTAL -> Policy.incremental();
          case GANG -> Policy.all();
        });
    builder.label("scheduler", scheduler).label(PLAN, name);
    members.forEach(choice -> builder.group(group(choice, point)));
    return builder.build();
  }

  private Group group(NodeChoice choice, ReadPoint point) {
    Group.Builder group = Group.builder();
    group.require(Guard.absent(StoreLayout.task(choice.task().name())));
    for (Placement placement : choice.alternatives()) {
      if (shape.detection() == Detection.NODE) {
        group.read(StoreLayout.node(placement.node()), point.order(placement.node()));
      }
      group.alternative(new Alternative(List.of(), operations(placement)));
    }
    return group.build();
  }

  private List<Operation> operations(Placement placement) {
    Node node = placement.node();
    List<Operation> operations = new ArrayList<>();
    placement.forEachClaim((resource, amount) ->
        operations.add(Operation.add(StoreLayout.free(node, resource), -amount)));
    if (shape.detection() == Detection.NODE) {
      Key key = StoreLayout.node(node);
      operations.add(Operation.put(key, StoreLayout.encode(node.shape())).asBlind());
    }
    Key task = StoreLayout.task(placement.task().name());
    operations.add(Operation.put(task, TaskRecord.of(placement, scheduler).encode()).asBlind());
    return operations;
  }
}
