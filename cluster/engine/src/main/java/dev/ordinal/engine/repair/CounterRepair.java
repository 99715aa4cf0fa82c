package dev.ordinal.engine.repair;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Transaction;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Documents;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Sharing;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Corrects what a {@link CounterAudit} finds, while the cluster runs. It stops no task. */
public record CounterRepair(ClusterStore store, String cluster) {
  private static final Logger LOG = LoggerFactory.getLogger(CounterRepair.class);

  /** One transaction makes at most this many corrections. */
  private static final int CORRECTIONS_MAX = 500;

  private static final int ROUNDS_MAX = 100;

  /** The repair gives up after this many rounds in which the store accepted nothing. */
  private static final int REFUSALS_MAX = 5;

  /** This is the row of {@link Keys#REPAIRS}. */
  private record Repairs(long count) {}

  /** Returns how many transactions have repaired this cluster. */
  public static long count(Catalog seen, String cluster) {
    return seen.view()
        .get(Keys.REPAIRS.key(cluster))
        .flatMap(row -> seen.documents().tryRead(row, Repairs.class))
        .map(Repairs::count)
        .orElse(0L);
  }

  /** Corrects what it can, and returns that. */
  public List<Discrepancy> repair() {
    return repair(CounterAudit::all);
  }

  /** Repairs the cluster and logs each correction. Returns whether there was any. */
  public boolean repairAndLog() {
    return log(repair());
  }

  /** Corrects these counters of one instance, and reads no task of another. */
  public void repairRoom(String instance, List<Key> counters) {
    boolean _ =
        log(
            repair(audit ->
                audit.on(instance).stream()
                    .filter(each -> counters.contains(each.key()))
                    .toList()));
  }

  public void repairUsage() {
    boolean _ = log(repair(CounterAudit::usage));
  }

  /**
   * Corrects the usage of shares, and restores the bounds of instances that were overbooked. It
   * asks the store only if there is work.
   */
  public void maintain() {
    Catalog seen = store.latest();
    seen.view()
        .scan(Keys.FREE.under(cluster))
        .filter(
            row -> row.content() instanceof Counter free && free.low() < Math.min(0, free.value()))
        .forEach(row -> repairRoom(Keys.parts(row.key()).get(3), List.of(row.key())));
    boolean hasUsage =
        !Sharing.policy(seen, cluster).quotas().isEmpty()
            || seen.view().scan(Keys.USAGE.under(cluster)).findAny().isPresent();
    if (hasUsage && !new CounterAudit(seen, cluster).usage().isEmpty()) {
      boolean _ = repairAndLog();
    }
  }

  private boolean log(List<Discrepancy> corrected) {
    corrected.forEach(each ->
        LOG.atWarn()
            .addKeyValue("found", Printable.line(each.text()))
            .log("corrected a wrong row, which a faulty program has left"));
    return !corrected.isEmpty();
  }

  /** One correction can call for another, so it audits again after each transaction. */
  private List<Discrepancy> repair(Function<CounterAudit, List<Discrepancy>> audit) {
    List<Discrepancy> corrected = new ArrayList<>();
    int refusals = 0;
    for (int round = 0; round < ROUNDS_MAX && refusals < REFUSALS_MAX; round++) {
      Catalog seen = store.current();
      List<Discrepancy> due = due(audit.apply(new CounterAudit(seen, cluster)));
      if (due.isEmpty()) {
        break;
      }
      refusals += corrected.addAll(commit(seen, due)) ? 0 : 1;
    }
    return corrected;
  }

  /** The lists of tasks come first, because counts and usage are derived from them. */
  private static List<Discrepancy> due(List<Discrepancy> found) {
    boolean hasWrongList = found.stream().anyMatch(each -> Keys.PLACED.has(each.key()));
    return found.stream()
        .filter(each -> each.correction() != null && Keys.PLACED.has(each.key()) == hasWrongList)
        .limit(CORRECTIONS_MAX)
        .toList();
  }

  /** Each group writes the row of repairs. Otherwise two repairs would both add the difference. */
  private List<Discrepancy> commit(Catalog seen, List<Discrepancy> due) {
    Operation fence =
        Operation.put(
            Keys.REPAIRS.key(cluster), Documents.write(new Repairs(count(seen, cluster) + 1)));
    Transaction.Builder transaction =
        Transaction.reading(seen.view().history(), seen.view().order())
            .policy(Policy.incremental());
    for (Discrepancy each : due) {
      Group correction = Objects.requireNonNull(each.correction());
      Group.Builder group = Group.builder().operation(fence);
      correction.readKeys().forEach(group::read);
      correction.readRanges().forEach(group::read);
      correction.alternatives().getFirst().operations().forEach(group::operation);
      transaction.group(group.build());
    }
    Outcome outcome = Attribution.commitAsIs(store.client(), transaction.build());
    boolean _ = store.isDone(outcome);
    return outcome instanceof Outcome.Committed done
        ? IntStream.range(0, due.size())
            .filter(index -> done.groups().get(index).isAccepted())
            .mapToObj(due::get)
            .toList()
        : List.of();
  }
}
