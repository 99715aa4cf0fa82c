package dev.ordinal.manager.aws;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.RetainedRange;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.EventLines;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EventFormat;
import dev.ordinal.manager.webhooks.Batch;
import dev.ordinal.manager.webhooks.EventTail;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the events that one caller may see from the journal. */
record EventReader(ApiContext site, Rights rights) {
  private static final Logger LOG = LoggerFactory.getLogger(EventReader.class);

  /** How long a read that has found something waits for more. */
  private static final long LINGER_NANOS = Duration.ofMillis(20).toNanos();

  record Message(EventPosition position, String id, String body) {}

  /**
   * What a read has found.
   *
   * @param next where the next read begins
   * @param hasSkipped whether it has passed events that are forbidden or lost
   */
  record Page(List<Message> messages, EventPosition next, boolean hasSkipped) {}

  /** Waits until {@code deadlineNanos} for the first event at or after {@code from}. */
  Page read(EventPosition from, int messagesMax, long deadlineNanos) throws InterruptedException {
    EventLines lines = new EventLines(EventFormat.CLOUDWATCH, site.realm(), rights);
    Page page = new Page(List.of(), from, false);
    try (EventTail tail = new EventTail(site.store(), lines, from.order() - 1)) {
      while (page.messages().size() < messagesMax) {
        long rest = deadlineNanos - System.nanoTime();
        Optional<Batch> batch = tail.next(page.messages().isEmpty() ? rest : LINGER_NANOS);
        if (batch.isEmpty() || rest <= 0) {
          break;
        }
        page = extended(page, batch.get(), messagesMax);
      }
      return page;
    } catch (OrdinalException end) {
      RetainedRange retained = end.retained().orElseThrow(() -> end);
      long through =
          Math.clamp(page.next().order() - 1, retained.floor().value(), retained.current().value());
      LOG.atWarn()
          .addKeyValue("key", rights.identity())
          .addKeyValue("from", page.next().order())
          .addKeyValue("through", through)
          .log("the store no longer has these events, a queue will miss them");
      return new Page(page.messages(), EventPosition.after(through), true);
    }
  }

  private Page extended(Page page, Batch batch, int messagesMax) {
    List<Message> messages = new ArrayList<>(page.messages());
    boolean hasSkipped = page.hasSkipped();
    EventPosition position = new EventPosition(0, 0);
    for (String line : batch.events()) {
      JsonNode event = JsonMapper.shared().readTree(line);
      long order = event.required("order").asLong();
      position = order == position.order() ? position.next() : new EventPosition(order, 0);
      if (position.compareTo(page.next()) < 0) {
        continue;
      } else if (messages.size() == messagesMax) {
        return new Page(messages, position, hasSkipped);
      }
      String cluster = Cluster.nameIn(event.requiredAt("/detail/clusterArn").asString());
      if (rights.has(ClusterRight.READ_CLUSTER, cluster)) {
        messages.add(new Message(position, event.required("id").asString(), line));
      } else {
        hasSkipped = true;
      }
    }
    return new Page(
        messages,
        Collections.max(List.of(page.next(), EventPosition.after(batch.through()))),
        hasSkipped);
  }
}
