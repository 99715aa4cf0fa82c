package dev.ordinal.engine.queue.plan;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Derives the head of a queue whose policy may leave work waiting beside free capacity. Others may
 * use the capacity that the policy has seen, and has not asked for.
 *
 * @param asked the shapes that its last plan has tried to start in vain
 * @param wasSeen whether that plan knew the instance with this ID as it is now
 */
public record PolicyHead(ClusterView view, Set<Shape> asked, Predicate<String> wasSeen) {
  public QueueHead of(Backlog backlog) {
    return new QueueHead(
        backlog.head(true).work().stream()
            .map(work -> asked.contains(work.shape()) ? work : declining(work))
            .filter(work -> work.shape().declined().size() <= QueueHead.DECLINED_MAX)
            .toList(),
        true,
        false);
  }

  private WaitingWork declining(WaitingWork work) {
    Shape shape = work.shape();
    List<String> withRoom =
        view.heads().fitting(shape).stream()
            .filter(wasSeen)
            .limit(QueueHead.DECLINED_MAX + 1)
            .toList();
    boolean couldStart =
        shape
            .gang()
            .fitsAmong(
                withRoom.stream().flatMap(id -> view.instances().instance(id).stream()).toList());
    // Only work that asks passes the reservation of a lower rank, or borrows from one.
    Set<String> declined = new TreeSet<>(couldStart ? withRoom : List.of());
    view.reservations().waiting().forEach(each -> declined.addAll(each.instances()));
    return new WaitingWork(
        work.owner(), shape.declining(List.copyOf(declined)), work.tasks(), work.arrival());
  }
}
