package dev.ordinal.node.registry;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.TransactionView;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The people and pipelines that have a certificate and an access key of this cluster. */
public record Profiles(OrdinalClient client) {
  private static final int COUNT_MAX = 1_000;
  private static final Rows<Entry> ROWS = new Rows<>("profile", Entry.class);

  /**
   * A profile without its secrets.
   *
   * @param salt gives a later profile of this name another access key
   * @param expiry when the last of its certificates ends
   * @param keys the ID of the cluster's keys that it was made with; empty: the first ones
   * @param life how long it was last made valid for; rows of 0.5.0 and before do not say
   */
  public record Entry(
      String name,
      String salt,
      Instant expiry,
      boolean revoked,
      Optional<String> keys,
      Optional<Duration> life) {
    /** Whether it works when only {@code left} are left. */
    public boolean isOf(KeyBundle.Keys left) {
      return keys.orElse("").equals(left.id());
    }

    public boolean isValid(Instant now) {
      return !revoked && now.isBefore(expiry);
    }
  }

  public static List<Entry> all(ReadView view) {
    return ROWS.all(view);
  }

  /**
   * Adds a profile, or extends one. It forgets those that are both revoked and expired.
   *
   * @param life empty: as the last time, or {@code usualLife} if that is not recorded
   */
  public Entry create(
      String name, String keys, Instant now, Optional<Duration> life, Duration usualLife) {
    NodeSettings.requireName(name);
    if (MachineIdentity.isReserved(name)) {
      throw new IllegalArgumentException(
          "names such as '%s' belong to machines; choose another first word".formatted(name));
    }
    return client
        .transact(view -> {
          makeRoom(view, name, now);
          Optional<Entry> former = ROWS.get(view, name);
          Duration kept =
              life.or(() -> former.filter(known -> !known.revoked()).flatMap(Entry::life))
                  .orElse(usualLife);
          Instant expiry = now.plus(kept).truncatedTo(ChronoUnit.SECONDS);
          Entry fresh =
              new Entry(
                  name, ClusterKey.random(), expiry, false, Optional.of(keys), Optional.of(kept));
          Entry next =
              former
                  .filter(known -> now.isBefore(known.expiry()))
                  .map(known -> extended(known, fresh))
                  .orElse(fresh);
          ROWS.put(view, name, next);
          return next;
        })
        .orThrow();
  }

  private static void makeRoom(TransactionView view, String name, Instant now) {
    List<Entry> others = all(view).stream().filter(each -> !each.name().equals(name)).toList();
    List<Entry> ended =
        others.stream().filter(each -> each.revoked() && !now.isBefore(each.expiry())).toList();
    if (others.size() - ended.size() >= COUNT_MAX) {
      throw EcsException.client(
          "there are %d profiles already; revoke those that have expired", COUNT_MAX);
    }
    ended.forEach(each -> ROWS.delete(view, each.name()));
  }

  private static Entry extended(Entry known, Entry fresh) {
    if (known.revoked()) {
      throw EcsException.client(
          "profile %s was revoked, and its certificate would get the new rights until %s;"
              + " choose another name",
          known.name(), known.expiry());
    }
    return new Entry(
        known.name(),
        known.salt(),
        Collections.max(List.of(known.expiry(), fresh.expiry())),
        false,
        fresh.keys(),
        fresh.life());
  }

  /** Ends the access key, and takes all roles from the identity. */
  public void revoke(String name) {
    Entry known =
        ROWS.get(client.snapshot(), name)
            .orElseThrow(() ->
                EcsException.client(
                    "there is no profile '%s'; see 'ordinal node profile list'", name));
    new Grants(client).revoke(name::equals);
    Rows.update(
        client,
        view ->
            ROWS.put(
                view,
                name,
                new Entry(
                    name,
                    known.salt(),
                    ROWS.get(view, name).orElse(known).expiry(),
                    true,
                    known.keys(),
                    known.life())));
  }
}
