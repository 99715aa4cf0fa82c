package dev.ordinal.experiment.placement;

import dev.ordinal.demo.model.Check;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Applies a placement policy to a view. Not thread-safe.
 *
 * <p>Only the first alternative is the policy's choice. Concurrent schedulers tend to agree on it,
 * and would agree on the runners-up too, so all would conflict together. The other alternatives are
 * therefore sampled at random from the nodes that fit. Each but the last is the fullest of its
 * sample, which packs well. The last is the emptier of two, which leaves room for several
 * competitors.
 */
public final class Placer {
  /** The sample size for an alternative that should be full. */
  private static final int FULLEST_OF = 8;

  /** The sample size for the empty alternative. A larger one makes schedulers agree again. */
  private static final int EMPTIEST_OF = 2;

  private final ClusterView view;
  private final PlacementPolicy policy;
  private final RandomGenerator random;
  private final Best best = new Best();

  /** Always a permutation of all positions; a random walk shuffles the part that it visits. */
  private final int[] walk;

  /**
   * A placer that decides on {@code view}.
   *
   * @param random used by policies with chance, and for all alternatives but the first; equal seeds
   *     and equal calls decide alike
   */
  public Placer(ClusterView view, PlacementPolicy policy, RandomGenerator random) {
    this.view = view;
    this.policy = policy;
    this.random = random;
    this.walk = IntStream.range(0, view.cluster().size()).toArray();
  }

  /**
   * Finds places for a task, the policy's choice first, and claims nothing.
   *
   * @param alternativesMax at least 1; there are fewer alternatives if it fits on fewer nodes
   * @return nothing if it fits nowhere
   */
  public Optional<NodeChoice> choose(PendingTask task, int alternativesMax) {
    Check.range("alternativesMax", alternativesMax, 1, 1_000);
    Demand demand = view.demand(task.request());
    if (view.isKnownUnplaceable(demand)) {
      return Optional.empty();
    }
    List<Placement> alternatives = new ArrayList<>(alternativesMax);
    for (int rank = 0; rank < alternativesMax; rank++) {
      best.reset();
      if (rank == 0) {
        prefer(demand);
      } else {
        drawAnother(demand, rank == alternativesMax - 1, alternatives);
      }
      if (!best.isFound()) {
        break;
      }
      Node node = view.cluster().node(best.position());
      alternatives.add(new Placement(task, node, best.devices()));
    }
    if (alternatives.isEmpty()) {
      view.markUnplaceable(demand);
      return Optional.empty();
    }
    return Optional.of(new NodeChoice(task, alternatives));
  }

  /**
   * Plans several tasks, each assuming the preferred placements of the earlier ones. The view is
   * left unchanged.
   *
   * @param together gang scheduling: whether to plan none if one fits nowhere
   * @param misfit gets each task that fits nowhere, while the earlier ones are still claimed
   */
  public List<NodeChoice> plan(
      List<PendingTask> tasks,
      int alternativesMax,
      boolean together,
      Consumer<PendingTask> misfit) {
    List<NodeChoice> members = new ArrayList<>(tasks.size());
    for (PendingTask task : tasks) {
      Optional<NodeChoice> choice = choose(task, alternativesMax);
      if (choice.isPresent()) {
        view.claim(choice.get().preferred());
        members.add(choice.get());
      } else {
        misfit.accept(task);
        if (together) {
          break;
        }
      }
    }
    members.forEach(member -> view.release(member.preferred()));
    return together && members.size() < tasks.size() ? List.of() : members;
  }

  private void prefer(Demand demand) {
    switch (policy) {
      case PlacementPolicy.FirstFit() -> findFirst(demand);
      case PlacementPolicy.BestFit() -> findFullest(demand);
      case PlacementPolicy.FullestOf(int samples) -> draw(demand, samples, 1, List.of());
      case PlacementPolicy.AnyFit() -> draw(demand, 1, 1, List.of());
    }
  }

  private void drawAnother(Demand demand, boolean last, List<Placement> before) {
    if (policy instanceof PlacementPolicy.AnyFit) {
      draw(demand, 1, 1, before);
    } else if (last) {
      draw(demand, EMPTIEST_OF, -1, before);
    } else {
      draw(demand, FULLEST_OF, 1, before);
    }
  }

  private void findFirst(Demand demand) {
    for (int position = 0; position < walk.length && !best.isFound(); position++) {
      offer(position, demand, 1);
    }
  }

  private void findFullest(Demand demand) {
    for (int position = 0; position < walk.length; position++) {
      offer(position, demand, 1);
    }
  }

  /**
   * Offers random nodes on which the demand fits.
   *
   * @param samples how many; fewer only if it fits on fewer, which takes a full scan to find out
   * @param sign 1 to prefer the fullest, -1 to prefer the emptiest
   * @param except alternatives whose nodes are left out
   */
  private void draw(Demand demand, int samples, int sign, List<Placement> except) {
    int drawn = 0;
    for (int step = 0; step < walk.length && drawn < samples; step++) {
      int position = nextOfWalk(step);
      if (!isOnOneOf(except, position) && offer(position, demand, sign)) {
        drawn++;
      }
    }
  }

  private boolean offer(int position, Demand demand, int sign) {
    long devices = view.fit(position, demand);
    if (devices == ClusterView.NO_FIT) {
      return false;
    }
    best.offer(sign * view.residual(position, demand), position, devices);
    return true;
  }

  private static boolean isOnOneOf(List<Placement> placements, int position) {
    for (Placement placement : placements) {
      if (placement.node().position() == position) {
        return true;
      }
    }
    return false;
  }

  /**
   * The position to visit at a step of a random walk that starts at step 0 and visits each node at
   * most once: one step of a Fisher-Yates shuffle, so that a walk to the end is a full scan.
   */
  private int nextOfWalk(int step) {
    int other = step + random.nextInt(walk.length - step);
    int position = walk[other];
    walk[other] = walk[step];
    walk[step] = position;
    return position;
  }
}
