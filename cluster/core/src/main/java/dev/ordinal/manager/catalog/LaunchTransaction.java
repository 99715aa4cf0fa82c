package dev.ordinal.manager.catalog;

import dev.ordinal.client.Group;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Transaction;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The launches of one transaction, one group each, between other groups.
 *
 * @param seen the state in which the instances were chosen
 */
record LaunchTransaction(
    Catalog seen, List<Group> before, List<Launch> launches, List<Group> after, Policy policy) {
  /** Gives the tasks their GPUs. */
  static LaunchTransaction of(
      Catalog seen, List<Group> before, List<Launch> launches, List<Group> after, Policy policy) {
    return new LaunchTransaction(seen, before, Gpus.assigned(seen, launches), after, policy);
  }

  /** Leaves out the alternatives if the transaction would be too large with them. */
  Transaction transaction(Map<String, String> labels) {
    try {
      return transaction(launches, labels);
    } catch (IllegalArgumentException tooLarge) {
      return transaction(launches.stream().map(Launch::onFirst).toList(), labels);
    }
  }

  private Transaction transaction(List<Launch> some, Map<String, String> labels) {
    Transaction.Builder transaction = Transaction.reading(seen.view()).policy(policy);
    labels.forEach(transaction::label);
    before.forEach(transaction::group);
    some.forEach(launch -> transaction.group(launch.group(seen)));
    after.forEach(transaction::group);
    return transaction.build();
  }

  /** The tasks that were placed, each on the instance that the store chose. */
  List<Versioned<Task>> placed(Outcome.Committed outcome) {
    List<Versioned<Task>> tasks = new ArrayList<>();
    for (int index = 0; index < launches.size(); index++) {
      if (outcome.groups().get(before.size() + index) instanceof GroupOutcome.Accepted(int place)) {
        tasks.add(
            new Versioned<>(launches.get(index).places().get(place), outcome.order().value()));
      }
    }
    return tasks;
  }
}
