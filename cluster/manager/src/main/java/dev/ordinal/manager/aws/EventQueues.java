package dev.ordinal.manager.aws;

import com.google.common.hash.Hashing;
import dev.ordinal.client.OrderId;
import dev.ordinal.common.TaskIdentity;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Moment;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Offers the events as queues. Each access key has its own. All managers serve them, because a
 * message is handed out only after a transaction has noted it in the queue's row.
 */
record EventQueues(ApiContext site) {
  static final int QUEUES_MAX = 16;

  private static final Shelf<QueueState> ROWS = new Shelf<>("event-queues", QueueState.class);
  private static final Duration UNUSED_KEPT = Duration.ofDays(14);

  /** An empty queue also stores its position, or the store might delete the records after it. */
  private static final Duration WRITTEN_WITHIN = Duration.ofMinutes(1);

  /** How long a receiver looks for a new message while an old one is due. */
  private static final Duration GLANCE = Duration.ofMillis(500);

  /** What a receiver asks for. */
  record Poll(int messagesMax, Duration patience, Duration hidden) {}

  /** Creates the queue unless it exists, and then deletes those that nobody reads any more. */
  void open(String name, Rights rights) {
    String row = prefix(rights) + name;
    Catalog seen = site.store().current();
    if (seen.on(ROWS, row).isPresent()) {
      return;
    }
    site.store().update(this::deleteUnused);
    boolean _ =
        site.store()
            .changeIf(
                present -> present.on(ROWS, row).isEmpty(),
                draft -> {
                  requireRoom(draft, rights);
                  draft.put(
                      ROWS,
                      row,
                      new QueueState(
                          EventPosition.after(seen.order()), List.of(), site.now(), false));
                });
  }

  private static void requireRoom(Catalog seen, Rights rights) {
    if (ROWS.names(seen, prefix(rights)).count() >= QUEUES_MAX) {
      throw new AwsException(
          "OverLimit",
          "An access key has at most %d queues. Use one of them, or call DeleteQueue.",
          QUEUES_MAX);
    }
  }

  /** It looks in the local copy first, so that it does not conflict with the busy queues. */
  private void deleteUnused(Draft draft) {
    Catalog seen = site.store().latest();
    ROWS.names(seen, "")
        .filter(row -> isUnused(seen, row) && isUnused(draft, row))
        .limit(QUEUES_MAX)
        .forEach(row -> draft.delete(ROWS, row));
  }

  private boolean isUnused(Catalog seen, String row) {
    return seen.on(ROWS, row)
        .filter(queue -> queue.isUnusedFor(UNUSED_KEPT, site.now()))
        .isPresent();
  }

  List<EventReader.Message> receive(String name, Rights rights, Poll poll)
      throws InterruptedException {
    long deadline = System.nanoTime() + poll.patience().toNanos();
    List<EventReader.Message> messages;
    do {
      QueueState queue = find(site.store().current(), name, rights);
      Optional<EventPosition> due = queue.due(site.now());
      messages = new ArrayList<>();
      if (due.isPresent() && poll.messagesMax() == 1 && queue.hasRepeated() && queue.room() > 0) {
        // Old and new messages take turns.
        messages.addAll(advance(name, rights, poll, queue, System.nanoTime() + GLANCE.toNanos()));
      }
      if (due.isPresent() && messages.isEmpty()) {
        messages.addAll(repeat(name, rights, poll, due.get(), deadline));
      }
      // New messages fill the page, or one that its receiver never deletes would block them.
      Poll rest = new Poll(poll.messagesMax() - messages.size(), poll.patience(), poll.hidden());
      if (due.isEmpty() || (!messages.isEmpty() && rest.messagesMax() > 0 && queue.room() > 0)) {
        long until = messages.isEmpty() ? deadline : System.nanoTime() + GLANCE.toNanos();
        messages.addAll(advance(name, rights, rest, queue, until));
      }
    } while (messages.isEmpty() && deadline - System.nanoTime() > 0);
    return messages;
  }

  /** Hands out new messages, unless another receiver takes them first. */
  private List<EventReader.Message> advance(
      String name, Rights rights, Poll poll, QueueState before, long deadline)
      throws InterruptedException {
    if (before.room() == 0) {
      throw new AwsException(
          "OverLimit",
          "The queue %s has %d messages in flight. Delete those that you have received.",
          name,
          QueueState.IN_FLIGHT_MAX);
    }
    EventReader.Page page =
        new EventReader(site, rights)
            .read(before.next(), Math.min(poll.messagesMax(), before.room()), deadline);
    if (page.messages().isEmpty()
        && !page.hasSkipped()
        && !before.isUnusedFor(WRITTEN_WITHIN, site.now())) {
      return List.of();
    }
    return site.change(draft -> {
      QueueState queue = find(draft, name, rights);
      if (!queue.next().equals(before.next())) {
        return List.of();
      }
      draft.put(
          ROWS,
          prefix(rights) + name,
          queue.advanced(
              page.next(),
              page.messages().stream().map(EventReader.Message::position).toList(),
              site.now(),
              after(poll.hidden())));
      return page.messages();
    });
  }

  /** Hands out a message again, or drops it if it is now lost or forbidden. */
  private List<EventReader.Message> repeat(
      String name, Rights rights, Poll poll, EventPosition due, long deadline)
      throws InterruptedException {
    EventReader.Page page = new EventReader(site, rights).read(due, 1, deadline);
    List<EventReader.Message> found =
        page.messages().stream().filter(each -> each.position().equals(due)).toList();
    return site.change(draft -> {
      QueueState queue = find(draft, name, rights);
      if (page.next().equals(due) || !queue.due(site.now()).equals(Optional.of(due))) {
        return List.of();
      }
      draft.put(
          ROWS,
          prefix(rights) + name,
          found.isEmpty()
              ? queue.without(due)
              : queue.repeated(due, site.now(), after(poll.hidden())));
      return found;
    });
  }

  private Moment after(Duration time) {
    return new Moment(site.now().millis() + time.toMillis());
  }

  QueueState state(String name, Rights rights) {
    return find(site.store().current(), name, rights);
  }

  void delete(String name, Rights rights, EventPosition message) {
    change(name, rights, queue -> queue.without(message));
  }

  /** Hides a message that is in flight for this time from now. */
  void hide(String name, Rights rights, EventPosition message, Duration time) {
    change(
        name,
        rights,
        queue -> {
          if (queue.find(message).isEmpty()) {
            throw new AwsException(
                "MessageNotInflight",
                "The message %s was deleted, or never received.",
                message.handle());
          }
          return queue.hiding(message, after(time));
        });
  }

  private void change(String name, Rights rights, UnaryOperator<QueueState> change) {
    Catalog _ = site.store().current(); // Another manager may just have created the queue.
    site.store()
        .update(draft ->
            draft.put(ROWS, prefix(rights) + name, change.apply(find(draft, name, rights))));
  }

  void deleteQueue(String name, Rights rights) {
    QueueState _ = state(name, rights);
    site.store().update(draft -> draft.delete(ROWS, prefix(rights) + name));
  }

  /** Returns when the change of a message was committed. */
  Optional<Instant> sentAt(EventPosition message) {
    return site.store().client().timeline().at(OrderId.of(message.order())).time();
  }

  private static QueueState find(Catalog seen, String name, Rights rights) {
    return seen.on(ROWS, prefix(rights) + name)
        .orElseThrow(() ->
            new AwsException(
                "QueueDoesNotExist",
                "Your access key has no queue %s. GetQueueUrl creates it.",
                name));
  }

  private static String prefix(Rights rights) {
    return Hashing.sha256()
            .hashString(TaskIdentity.grantee(rights.identity()), StandardCharsets.UTF_8)
        + ".";
  }
}
