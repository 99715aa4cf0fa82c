package dev.ordinal.services.plan;

import java.util.List;

/** Tasks to start. */
public sealed interface Starts {
  /** The ID of their deployment. */
  String deployment();

  int count();

  /** A number of tasks, on the best instances. */
  record Anywhere(String deployment, int count) implements Starts {}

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
