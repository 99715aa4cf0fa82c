package dev.ordinal.node.registry;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.Role;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Makes, checks and revokes tokens. A token is valid only while it has its row. */
public record Tokens(OrdinalClient client, ClusterKey key) {
  private static final int COUNT_MAX = 1_000;
  private static final Rows<Entry> ROWS = new Rows<>("token", Entry.class);

  /** A token without its secret. Agents that join with it serve {@code cluster}. */
  public record Entry(String id, Role role, String cluster, Instant expiry) {}

  /** Makes a token, and forgets those that have expired. */
  public JoinToken create(Role role, String cluster, String pin, Instant now, Duration life) {
    JoinToken token = key.newToken(role, now.plus(life).truncatedTo(ChronoUnit.SECONDS), pin);
    Rows.update(
        client,
        view -> {
          List<Entry> all = ROWS.all(view);
          List<Entry> expired = all.stream().filter(each -> !now.isBefore(each.expiry())).toList();
          if (all.size() - expired.size() >= COUNT_MAX) {
            throw EcsException.client(
                "there are %d tokens already; revoke some, or use one for many machines",
                COUNT_MAX);
          }
          expired.forEach(each -> ROWS.delete(view, each.id()));
          ROWS.put(view, token.id(), new Entry(token.id(), role, cluster, token.expiry()));
        });
    return token;
  }

  public List<Entry> valid(Instant now) {
    return ROWS.all(client.snapshot()).stream()
        .filter(each -> now.isBefore(each.expiry()))
        .toList();
  }

  public void revoke(String id) {
    Rows.update(
        client,
        view -> {
          if (ROWS.get(view, id).isEmpty()) {
            throw EcsException.client(
                "no token has this ID; 'ordinal node token list' shows the valid ones");
          }
          ROWS.delete(view, id);
        });
  }

  /**
   * Returns the entry of {@code token}. A forged token causes no call of the store.
   *
   * @throws EcsException with the cause, if it admits no machine in this {@code role}
   */
  public Entry check(JoinToken token, Role role, Instant now) {
    if (!key.hasMade(token)) {
      throw refusal(token, "is wrong: this cluster did not make it, or it was altered", role);
    } else if (!now.isBefore(token.expiry())) {
      throw refusal(token, "expired at " + token.expiry(), role);
    } else if (token.role() != role) {
      throw refusal(token, "is for a %s, and makes no %s".formatted(token.role(), role), role);
    }
    return ROWS.get(client.snapshot(), token.id())
        .orElseThrow(() -> refusal(token, "was revoked", role));
  }

  private static EcsException refusal(JoinToken token, String cause, Role role) {
    return EcsException.client(
        "%s %s; run 'ordinal node token create --role %s' on a server", token, cause, role);
  }
}
