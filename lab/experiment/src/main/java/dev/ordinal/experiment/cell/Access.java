package dev.ordinal.experiment.cell;

import dev.ordinal.demo.model.Placement;
import dev.ordinal.experiment.plan.ClusterView;
import java.util.List;

/** What a scheduler can see and use, and when. */
interface Access {
  /** The view whose free resources the scheduler may use now. */
  ClusterView view();

  /** Runs {@code look} as soon as the scheduler can decide, perhaps at once. */
  void request(Runnable look);

  /** Tells that the scheduler has decided and placed these tasks. */
  void settle(List<Placement> placements);

  /** Tells that a task placed through this access has ended. */
  void ended(Placement placement);

  /** Every scheduler sees the whole state at any time. */
  record Shared(ClusterView view) implements Access {
    @Override
    public void request(Runnable look) {
      look.run();
    }

    @Override
    public void settle(List<Placement> placements) {}

    @Override
    public void ended(Placement placement) {}
  }
}
