package dev.ordinal.node.registry;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Snapshot;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.manager.catalog.SnapshotCatalog;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.Role;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Makes, checks and revokes tokens. A token is valid only while it has its row. */
public record Tokens(OrdinalClient client, ClusterKey key) {
  private static final int COUNT_MAX = 1_000;

  /** It outlasts the record of a machine that never joins. */
  private static final Duration POOL_TOKEN_LIFE = Duration.ofDays(3);

  private static final Rows<Entry> ROWS = new Rows<>("token", Entry.class);

  /** Ends the name of the row of a token with a limited number of uses. */
  private static final String LIMITED = ".limited";

  /**
   * What a token allows. Its agents serve {@code cluster}. Without {@code uses}, any number of
   * machines can join. They get {@code ephemeral} as in {@link Machine}.
   */
  public record Terms(
      Role role,
      String cluster,
      Duration life,
      Optional<Integer> uses,
      Optional<Duration> ephemeral) {}

  /** A token without its secret. */
  public record Entry(
      String id,
      Role role,
      String cluster,
      Instant expiry,
      Optional<Integer> usesLeft,
      Optional<Duration> ephemeral) {
    private String row() {
      return usesLeft.isPresent() ? id + LIMITED : id;
    }

    private boolean hasUseLeft() {
      return usesLeft.orElse(1) > 0;
    }
  }

  /** Makes a token, and forgets those that have expired. */
  public JoinToken create(Terms terms, String pin, Instant now) {
    JoinToken token =
        key.newToken(terms.role(), now.plus(terms.life()).truncatedTo(ChronoUnit.SECONDS), pin);
    Entry entry =
        new Entry(
            token.id(),
            terms.role(),
            terms.cluster(),
            token.expiry(),
            terms.uses(),
            terms.ephemeral());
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
          expired.forEach(each -> ROWS.delete(view, each.row()));
          ROWS.put(view, entry.row(), entry);
        });
    return token;
  }

  public List<Entry> valid(Instant now) {
    return ROWS.all(client.snapshot()).stream()
        .filter(each -> now.isBefore(each.expiry()) && each.hasUseLeft())
        .toList();
  }

  public void revoke(String id) {
    Rows.update(
        client,
        view -> {
          Entry known =
              find(view, id)
                  .orElseThrow(() ->
                      EcsException.client(
                          "no token has this ID; 'ordinal node token list' shows the valid ones"));
          ROWS.delete(view, known.row());
        });
  }

  public void revokeAll() {
    Rows.update(client, view -> ROWS.all(view).forEach(each -> ROWS.delete(view, each.row())));
  }

  private static Optional<Entry> find(ReadView view, String id) {
    return ROWS.get(view, id).or(() -> ROWS.get(view, id + LIMITED));
  }

  /** Adds a machine for one use of a {@link #check checked} token. A repeated join takes none. */
  public Machine admit(JoinToken token, Machine wanted) {
    return new Machines(client)
        .add(
            wanted,
            view -> {
              Entry known =
                  find(view, token.id())
                      .orElseThrow(() -> refusal(token, "was revoked", token.role()));
              if (!known.hasUseLeft()) {
                throw refusal(token, "is used up", token.role());
              }
              known
                  .usesLeft()
                  .ifPresent(left ->
                      ROWS.put(
                          view,
                          known.row(),
                          new Entry(
                              known.id(),
                              known.role(),
                              known.cluster(),
                              known.expiry(),
                              Optional.of(left - 1),
                              known.ephemeral())));
            });
  }

  /**
   * Returns the entry of {@code token}. A forged token causes no call of the store.
   *
   * @throws EcsException with the cause, if it admits no machine in this {@code role}
   */
  public Entry check(JoinToken token, Role role, Instant now) {
    if (!key.hasMade(token)) {
      throw refusal(
          token,
          "is wrong: this cluster did not make it, it was altered, or it is for another machine",
          role);
    }
    checkTerms(token, role, now);
    return find(client.snapshot(), token.id())
        .orElseThrow(() -> refusal(token, "was revoked", role));
  }

  /**
   * Makes the token of a machine of a pool. It has the machine's ID, and the machine's record takes
   * the place of its row.
   */
  public JoinToken createFor(PoolMachine machine, String pin, Instant now) {
    return key.poolToken(
        machine.name(),
        machine.id(),
        now.plus(POOL_TOKEN_LIFE).truncatedTo(ChronoUnit.SECONDS),
        pin);
  }

  /**
   * Returns the machine of this name, if the token was made for it. It throws as {@link #check}.
   * Once that machine has connected, only a repeat of its join passes, which {@link Machines#add}
   * tells by its key.
   */
  public Optional<PoolMachine> poolMachine(JoinToken token, Role role, String name, Instant now) {
    if (!key.hasMadeFor(name, token)) {
      return Optional.empty();
    }
    checkTerms(token, role, now);
    Snapshot view = client.snapshot();
    PoolMachine machine =
        new SnapshotCatalog(view)
            .on(MachinePoolRows.MACHINES, name)
            .orElseThrow(() -> refusal(token, "is for a machine that its pool has deleted", role));
    if (machine.instance() != null && Machines.named(view, name).isEmpty()) {
      throw refusal(token, "is used up", role);
    }
    return Optional.of(machine);
  }

  private static void checkTerms(JoinToken token, Role role, Instant now) {
    if (!now.isBefore(token.expiry())) {
      throw refusal(token, "expired at " + token.expiry(), role);
    } else if (token.role() != role) {
      throw refusal(token, "is for a %s, and makes no %s".formatted(token.role(), role), role);
    }
  }

  private static EcsException refusal(JoinToken token, String cause, Role role) {
    return EcsException.client(
        "%s %s; run 'ordinal node token create --role %s' on a server", token, cause, role);
  }
}
