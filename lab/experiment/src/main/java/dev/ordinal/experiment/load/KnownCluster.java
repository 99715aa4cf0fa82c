package dev.ordinal.experiment.load;

import dev.ordinal.client.Change;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.experiment.plan.ClusterView;
import dev.ordinal.experiment.stored.PlanWriter;
import dev.ordinal.experiment.stored.ReadPoint;
import dev.ordinal.experiment.stored.StoreLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One scheduler's view of the cluster: its mirror, minus its own plans that the mirror does not
 * show yet. A plan is claimed when it is proposed. It is released when it is refused, or by the
 * mirror event whose counters include it. So each plan counts once, and a single scheduler never
 * conflicts with itself. After a reload of the mirror, a committed plan counts twice until its
 * outcome arrives, which only underestimates free resources.
 */
final class KnownCluster implements ReadPoint {
  private final SharedCluster shared;
  private final ClusterView view;

  /** By index of the counter: its value as the mirror last showed it. */
  private final long[] shown;

  /** By name: own plans that are claimed in the view. */
  private final Map<String, Claim> claims = new HashMap<>();

  private HistoryId history = HistoryId.ANY;
  private OrderId order = OrderId.NONE;

  /**
   * A plan that the mirror does not show yet.
   *
   * @param committedAt its order ID; {@link OrderId#NONE} until that is known
   */
  private record Claim(List<Placement> placements, OrderId committedAt) {}

  KnownCluster(SharedCluster shared) {
    this.shared = shared;
    this.view = new ClusterView(shared.cluster());
    this.shown = new long[shared.counters().size()];
    for (SharedCluster.Free counter : shared.counters()) {
      shown[counter.index()] = view.free(counter.node(), counter.resource());
    }
  }

  ClusterView view() {
    return view;
  }

  @Override
  public HistoryId history() {
    return history;
  }

  @Override
  public OrderId order() {
    return order;
  }

  @Override
  public OrderId order(Node node) {
    return order;
  }

  /** Applies an event of the mirror. */
  void apply(MirrorEvent event) {
    history = event.view().history();
    order = order.max(event.view().order());
    switch (event) {
      case MirrorEvent.Loaded(Mirror.View rows) -> load(rows);
      case MirrorEvent.Changed(Mirror.View _, var labels, List<Change> changes) -> {
        changes.forEach(this::apply);
        String plan = labels.get(PlanWriter.PLAN);
        if (plan != null) {
          giveBack(plan);
        }
      }
    }
  }

  /** The mirror has reached {@code at}, and its rows up to there have been applied. */
  void caughtUp(OrderId at) {
    order = order.max(at);
  }

  /** Records a proposed plan. Its name must be unique. */
  void claim(String plan, List<Placement> placements) {
    placements.forEach(view::claim);
    claims.put(plan, new Claim(placements, OrderId.NONE));
  }

  /** Releases the claim of a plan, unless the mirror has already shown it. */
  void giveBack(String plan) {
    Claim claim = claims.remove(plan);
    if (claim != null) {
      claim.placements().forEach(view::release);
    }
  }

  /** The plan was committed. */
  void committed(String plan, OrderId at) {
    if (order.isBefore(at)) {
      claims.computeIfPresent(plan, (_, claim) -> new Claim(claim.placements(), at));
    } else {
      giveBack(plan);
    }
  }

  private void load(Mirror.View rows) {
    // One walk over the rows is cheaper than looking up each counter.
    int found = 0;
    for (Row row : (Iterable<Row>) rows.scan(KeyRange.prefix(StoreLayout.NODES))::iterator) {
      SharedCluster.Free counter = shared.counter(row.key());
      if (counter != null) {
        show(counter, row.content());
        found++;
      }
    }
    if (found < shared.counters().size()) {
      shared.counters().stream()
          .filter(counter -> rows.get(counter.key()).isEmpty())
          .forEach(missing -> show(missing, null));
    }
    for (Map.Entry<String, Claim> claim : List.copyOf(claims.entrySet())) {
      OrderId committedAt = claim.getValue().committedAt();
      if (!committedAt.equals(OrderId.NONE) && !order.isBefore(committedAt)) {
        giveBack(claim.getKey());
      }
    }
  }

  private void apply(Change change) {
    SharedCluster.Free counter = shared.counter(change.key());
    if (counter != null) {
      show(counter, change.content());
    }
  }

  private void show(SharedCluster.Free counter, @Nullable Content content) {
    if (!(content instanceof Counter(long value, long _, long _))) {
      throw new IllegalStateException(
          "the store has no counter %s: register the cluster before scheduling on it"
              .formatted(counter.key()));
    }
    view.adjust(counter.node(), counter.resource(), value - shown[counter.index()]);
    shown[counter.index()] = value;
  }
}
