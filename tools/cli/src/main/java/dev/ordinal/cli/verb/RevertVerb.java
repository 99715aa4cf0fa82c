package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.undo.ExpiringKeys;
import dev.ordinal.cli.undo.GuardedWriter;
import dev.ordinal.cli.undo.HistoryHold;
import dev.ordinal.cli.undo.KeyContent;
import dev.ordinal.cli.undo.KeyDifference;
import dev.ordinal.cli.undo.Lifetimes;
import dev.ordinal.cli.undo.NamedKeys;
import dev.ordinal.cli.undo.PastRows;
import dev.ordinal.cli.undo.PoolChanges;
import dev.ordinal.cli.undo.RevertedKeys;
import dev.ordinal.cli.undo.RowComparison;
import dev.ordinal.cli.undo.RowProgress;
import dev.ordinal.cli.undo.SparedRows;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.common.Printable;
import dev.ordinal.terminal.MomentArgument;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal revert}: puts the keys under a prefix back as they were at a moment. */
@Command(
    name = "revert",
    description = {
      "Puts the keys under a prefix back as they were at a moment, and deletes newer ones.",
      "It stops if another client changes one of those keys meanwhile. An interrupted revert can"
          + " be repeated."
    })
public final class RevertVerb extends StoreVerb {
  @Mixin private PastOptions past = new PastOptions();

  @Option(
      names = "--to",
      required = true,
      paramLabel = "MOMENT",
      converter = MomentArgument.Converter.class,
      description = "The moment to go back to: " + MomentArgument.FORMS + ".")
  private MomentArgument moment = new MomentArgument.Latest();

  @Option(names = "--dry-run", description = "Show what would change, and change nothing.")
  private boolean dryRun;

  @Option(
      names = "--expiring",
      description =
          "Also revert the keys that are known to depend on a lease, such as locks. They return to"
              + " their lease if it is alive, and otherwise get the time that they had left.")
  private boolean withExpiring;

  @Mixin private TimeToLiveOption timeToLive = new TimeToLiveOption();

  @Option(
      names = "--other-history",
      description = "Accept a backup of another store, or of this one before it was restored.")
  private boolean otherHistory;

  @Option(
      names = "--all",
      description = "Revert all keys but the access rules and the rows of machines.")
  private boolean all;

  @Option(
      names = "--exclude",
      paramLabel = "PREFIX",
      description = "Leave the keys under this prefix as they are; can be repeated.")
  private List<String> excluded = List.of();

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "Revert the keys that start with this.")
  private String prefix = "";

  /** Whether either moment has a key under the prefix. */
  private boolean hasKeys;

  @Override
  ExitCode run(OrdinalClient client, Printer out) throws IOException {
    checkArguments();
    try (PastRows target = past.open(moment, client, store)) {
      OrderId to = target.moment().order();
      if (moment instanceof MomentArgument.AtTime(Instant time) && to.equals(OrderId.NONE)) {
        throw usage(
            "%s is before the first transaction; 'ordinal journal' shows the times of transactions"
                .formatted(MomentArgument.text(time)));
      }
      Snapshot present = client.snapshot();
      if (!PastOptions.isSameHistory(target, present, store) && !otherHistory && !dryRun) {
        throw usage("to take keys from the backup of another history, add --other-history");
      }
      OrderId from = present.order();
      store.say(
          "from order ID %,d back to %s".formatted(from.value(), Moments.text(target.moment())));
      try (HistoryHold _ = new HistoryHold(client, "revert", past.isBackup() ? from : to)) {
        return revert(client, out, target, present);
      }
    }
  }

  private void findExpiring(ExpiringKeys keys, OrdinalClient client, PastRows target, OrderId now) {
    keys.ifAllowed(
        "elections are reverted like other keys: finding them needs 'read' on ordinal/campaign/",
        () -> {
          keys.addElections(target);
          keys.addElections(PastRows.retained(client, new StoreMoment(now, Optional.empty())));
        });
    keys.ifAllowed(
        "keys leased before feature level 0.3 are reverted too: finding them needs 'admin'",
        () -> keys.addLeased(client, prefix));
    if (!past.isBackup()) {
      keys.ifAllowed(
          "keys leased before feature level 0.3 can return: finding them needs 'subscribe'",
          () -> keys.addExpired(client, prefix, target.moment().order(), now));
    }
  }

  private void checkArguments() {
    if (all != prefix.isEmpty()) {
      throw usage(
          all ? "give PREFIX or --all, not both" : "give a PREFIX that is not empty, or --all");
    }
    if (timeToLive.isGiven() && !withExpiring) {
      throw usage("--ttl needs --expiring");
    }
    if (otherHistory && !past.isBackup()) {
      throw usage("--other-history needs a backup; name it with --from");
    }
    if (!all && GuardedWriter.isInternal(Key.of(prefix))) {
      throw usage(
          "access rules and elections cannot be reverted; 'ordinal access' changes the rules");
    }
    for (String each : excluded) {
      if (!each.startsWith(prefix) || each.equals(prefix)) {
        throw usage(
            "--exclude needs a longer prefix that starts with '%s', was '%s'"
                .formatted(Printable.of(prefix), Printable.of(each)));
      }
    }
  }

  private ExitCode revert(OrdinalClient client, Printer out, PastRows target, Snapshot present)
      throws IOException {
    OrderId to = target.moment().order();
    ExpiringKeys expiring = new ExpiringKeys(store::say);
    if (!withExpiring) {
      findExpiring(expiring, client, target, present.order());
    }
    GuardedWriter writer =
        new GuardedWriter(client, Map.of("cause", "revert", "to", to.toString()));
    Lifetimes lifetimes =
        new Lifetimes(client, target.history().equals(present.history()), timeToLive.times());
    PastRows now = PastRows.retained(client, new StoreMoment(present.order(), Optional.empty()));
    try (PoolChanges pools = new PoolChanges(client, included())) {
      Function<Consumer<KeyDifference>, RevertedKeys> find =
          writes -> {
            RevertedKeys keys =
                new RevertedKeys(withExpiring ? null : expiring, lifetimes, target, now, writes);
            findChanges(target, present, pools, keys);
            return keys;
          };
      Applying.Differences differences =
          each -> {
            NamedKeys timed = withExpiring ? checkTimes(find) : new NamedKeys();
            SparedRows spared = new SparedRows(prefix);
            find.apply(spared.skipping(each)).report(store::say);
            if (!hasKeys && !all) {
              store.say("no key starts with '%s' at either moment".formatted(Printable.of(prefix)));
            }
            timeToLive.report(timed, store::say);
            spared.report(store::say);
          };
      Applying applying = new Applying(store, out, writer, pools);
      return dryRun
          ? applying.dryRun(differences)
          : applying.apply(
              differences,
              "run it again with --to %s to revert the rest; --exclude leaves keys out"
                  .formatted(to));
    }
  }

  /** Compares once without writing, and returns the keys that will get a time to live. */
  private NamedKeys checkTimes(Function<Consumer<KeyDifference>, RevertedKeys> find) {
    NamedKeys timed = new NamedKeys();
    NamedKeys withoutTime = new NamedKeys();
    Consumer<KeyDifference> count =
        write -> {
          KeyContent after = write.after();
          if (after != null && after.hasTimeToLive()) {
            (after.ttlMillis() == 0 ? withoutTime : timed).add(write.key());
          }
        };
    RevertedKeys _ = find.apply(new SparedRows(prefix).skipping(count));
    TimeToLiveOption.requireNone(withoutTime, store);
    return timed;
  }

  private Predicate<Key> included() {
    KeyRange range = RowComparison.under(prefix);
    List<Key> left = excluded.stream().map(Key::of).toList();
    return key ->
        range.contains(key)
            && !GuardedWriter.isInternal(key)
            && left.stream().noneMatch(key::startsWith);
  }

  private void findChanges(
      PastRows target, Snapshot present, PoolChanges pools, RevertedKeys keys) {
    Predicate<Key> included = included();
    RowProgress compared = new RowProgress("keys compared", store::say);
    RowComparison.compare(
        target,
        present,
        prefix,
        (key, then) -> {
          compared.run();
          if (included.test(key)) {
            pools.noteSource(key, then);
          }
        },
        change -> {
          if (included.test(change.key())) {
            keys.undo(change);
          }
        });
    keys.flush();
    hasKeys = compared.count() > 0;
  }
}
