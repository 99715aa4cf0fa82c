package dev.ordinal.engine.queue.plan;

import java.util.List;
import java.util.Set;

/** Shows the heads of a cluster's queues. */
public interface PublishedHeads {
  /** Returns the names of the schedulers that have published a head, and have not stalled. */
  List<String> schedulers();

  QueueHead of(String scheduler);

  /** Returns the IDs of the instances on whose free capacity a task of this shape fits. */
  Set<String> fitting(Shape shape);

  /** Notes that work waits because it leaves free capacity to this rival. */
  void waitedFor(WaitingWork rival);

  /** Notes that no work of this scheduler can start. */
  void foundBlocked(String scheduler);
}
