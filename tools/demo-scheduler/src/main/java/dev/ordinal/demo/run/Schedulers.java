package dev.ordinal.demo.run;

import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import java.util.List;
import java.util.concurrent.ExecutionException;

/**
 * Schedulers that compete for the nodes of one workload, and the rows that they write. Their
 * methods throw {@link StoreFailure} if the store stays unavailable.
 */
public interface Schedulers extends AutoCloseable {
  /** Writes the nodes into a new store, and loads the schedulers' copy of them. */
  void register() throws InterruptedException;

  /**
   * Deals the tasks to the schedulers in turn, and runs them until every task is placed or given
   * up.
   *
   * @param listener is called by all their threads
   * @return what each did, in their order
   * @throws ExecutionException if one fails; the others are interrupted
   */
  List<SchedulerReport> work(SchedulerListener listener)
      throws InterruptedException, ExecutionException;

  /** The prefix of the tasks' rows. */
  Key taskPrefix();

  /** The row of a task. */
  Key key(PendingTask task);

  /**
   * Describes how the store differs from what the schedulers were told, and what is overbooked.
   *
   * @param rows all rows at one order ID
   * @param acknowledged without those that were preempted
   */
  List<String> faults(List<Row> rows, List<Placement> acknowledged);

  @Override
  void close();
}
