package dev.ordinal.experiment.cell;

import static com.google.common.base.Preconditions.checkState;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Transaction;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.experiment.plan.ClusterView;
import dev.ordinal.experiment.plan.NodeChoice;
import dev.ordinal.experiment.store.SoleStore;
import dev.ordinal.experiment.stored.ClusterRegistration;
import dev.ordinal.experiment.stored.PlanWriter;
import dev.ordinal.experiment.stored.ReadPoint;
import dev.ordinal.experiment.stored.StoreLayout;
import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster in a store, and the view of a scheduler that reads it now.
 *
 * <p>The end of a task only frees capacity, which cannot harm a plan. So schedulers learn of it
 * while they think, and only placements outdate what they have read. This matters with {@link
 * dev.ordinal.demo.model.Detection#JOURNAL}, where any commit would be a conflict.
 */
public final class Cell {
  private final SoleStore store = new SoleStore();
  private final ClusterView view;

  /** The order ID of the last placement. */
  private long lastPlacement;

  /** What a scheduler knows that read the state at {@code order}. */
  private record Seen(OrderId order) implements ReadPoint {
    @Override
    public HistoryId history() {
      return new HistoryId(SoleStore.HISTORY);
    }

    @Override
    public OrderId order(Node node) {
      return order;
    }
  }

  /** Registers the cluster in an empty store. */
  public Cell(NodePool cluster) {
    this.view = new ClusterView(cluster);
    ClusterRegistration.transactions(cluster).forEach(this::mustCommit);
  }

  /** The current free resources. Callers must not change them. */
  public ClusterView view() {
    return view;
  }

  public long lastOrder() {
    return store.lastOrder();
  }

  /**
   * Commits a plan.
   *
   * @param plan at least one task
   * @param seen the last order ID when the plan was made
   * @return the accepted placements, in the order of the plan
   */
  public List<Placement> commit(PlanWriter writer, List<NodeChoice> plan, long seen) {
    long known = seen >= lastPlacement ? lastOrder() : seen;
    String name = plan.getFirst().task().name();
    return switch (store.commit(writer.write(name, plan, new Seen(OrderId.of(known))))) {
      case Outcome.Committed(long order, List<GroupOutcome> groups) -> {
        lastPlacement = order;
        yield accepted(plan, groups);
      }
      case Outcome.Refused _ -> List.of();
      case Outcome other -> throw new IllegalStateException("no outcome of a plan: " + other);
    };
  }

  private List<Placement> accepted(List<NodeChoice> plan, List<GroupOutcome> groups) {
    List<Placement> placements = new ArrayList<>(plan.size());
    for (int i = 0; i < groups.size(); i++) {
      if (groups.get(i) instanceof GroupOutcome.Accepted(int alternative, _)) {
        Placement placement = plan.get(i).alternatives().get(alternative);
        view.claim(placement);
        placements.add(placement);
      }
    }
    return placements;
  }

  /** Frees the resources of an ended task. */
  public void end(Placement placement) {
    Node node = placement.node();
    Transaction.Builder ending = Transaction.blind();
    ending.delete(StoreLayout.task(placement.task().name()));
    placement.forEachClaim(
        (resource, amount) -> ending.add(StoreLayout.free(node, resource), amount));
    mustCommit(ending.build());
    view.release(placement);
  }

  private void mustCommit(Transaction transaction) {
    Outcome outcome = store.commit(transaction);
    checkState(
        outcome instanceof Outcome.Committed, "%s cannot be refused: %s", transaction, outcome);
  }

  /**
   * Compares every counter of the store with the view.
   *
   * @throws IllegalStateException if one differs
   */
  public void audit() {
    for (Node node : view.cluster().nodes()) {
      for (NodeResource resource : StoreLayout.resources(node)) {
        String counter = StoreLayout.free(node, resource).text();
        long stored = store.counter(counter);
        long expected = view.free(node, resource);
        checkState(
            stored == expected, "%s is %s, the placements leave %s", counter, stored, expected);
      }
    }
  }
}
