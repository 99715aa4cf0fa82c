package dev.ordinal.manager.agents;

import com.google.common.collect.Comparators;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.roles.RoleHolder;
import dev.ordinal.manager.roles.RoleTokens;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives one agent the tokens of the tasks that it has been sent, and renews them until those tasks
 * have stopped. An agent cannot ask for a token. For the thread of its session.
 */
final class TokenDelivery {
  /** A token is renewed after a third of its lifetime, so it outlasts a change of managers. */
  private static final int RENEWALS_A_LIFETIME = 3;

  private final RoleTokens tokens;
  private final AgentSession.Name name;

  /** By the ARN of the task. */
  private final SortedMap<String, Entry> entries = new TreeMap<>();

  private record Entry(RoleHolder holder, Instant issuedAt, Duration lifetime) {}

  TokenDelivery(RoleTokens tokens, AgentSession.Name name) {
    this.tokens = tokens;
    this.name = name;
  }

  /**
   * Adds the first token of a task that is being sent to {@code batch}, if the task has a role. A
   * task that must stop gets it with the next renewal, because signing can fail.
   */
  void begin(Task task, PayloadMessage.OfTask message, Instant now, Map<String, String> batch) {
    if (message.role().isEmpty()) {
      return;
    }
    RoleHolder holder = new RoleHolder(name.cluster(), task.id(), message.role().get());
    if (!task.progress().isToStop()) {
      issue(task.taskArn(), holder, now, batch);
    } else if (task.isRunning()) { // One that has not started may have been refused.
      entries.putIfAbsent(task.taskArn(), new Entry(holder, now, Duration.ZERO));
    }
  }

  private void issue(String arn, RoleHolder holder, Instant now, Map<String, String> batch) {
    Duration lifetime = tokens.lifetime(name.cluster());
    batch.put(arn, tokens.issue(holder, lifetime));
    entries.put(arn, new Entry(holder, now, lifetime));
  }

  /** Adds the tokens that are due to {@code batch}. */
  void renew(Catalog seen, Instant now, Map<String, String> batch) {
    if (entries.isEmpty()) {
      return;
    }
    entries.values().removeIf(each -> !isHere(seen, each.holder));
    Duration setting = tokens.lifetime(name.cluster());
    new TreeMap<>(entries)
        .forEach((arn, each) -> {
          Duration pause = Comparators.min(each.lifetime, setting).dividedBy(RENEWALS_A_LIFETIME);
          if (Duration.between(each.issuedAt, now).abs().compareTo(pause) >= 0) {
            issue(arn, each.holder, now, batch);
          }
        });
  }

  private boolean isHere(Catalog seen, RoleHolder holder) {
    return holder.isAliveIn(seen)
        && seen.task(name.cluster(), holder.task())
            .filter(task -> task.value().instanceId().equals(name.instance()))
            .isPresent();
  }

  /** Returns the part of a payload with these tokens; null if there are none. */
  PayloadMessage.@Nullable OfTokens message(SortedMap<String, String> batch) {
    return batch.isEmpty()
        ? null
        : new PayloadMessage.OfTokens(batch, tokens.addresses(), tokens.authorities());
  }
}
