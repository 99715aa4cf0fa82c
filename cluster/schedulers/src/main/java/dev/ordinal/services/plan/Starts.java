package dev.ordinal.services.plan;

import com.google.common.collect.ImmutableSortedSet;
import java.util.List;
import java.util.SortedSet;

/** Tasks to start. */
public sealed interface Starts {
  /** The ID of their deployment. */
  String deployment();

  int count();

  /**
   * A number of tasks, on the best instances.
   *
   * @param avoided the IDs of instances that get a task only if it fits on no other
   */
  record Anywhere(String deployment, int count, SortedSet<String> avoided) implements Starts {
    public Anywhere {
      avoided = ImmutableSortedSet.copyOfSorted(avoided);
    }

    public Anywhere(String deployment, int count) {
      this(deployment, count, ImmutableSortedSet.of());
    }
  }

  /** One task on each of these instances. */
  record OneOnEach(String deployment, List<String> instances) implements Starts {
    public OneOnEach {
      instances = List.copyOf(instances);
    }

    @Override
    public int count() {
      return instances.size();
    }
  }
}
