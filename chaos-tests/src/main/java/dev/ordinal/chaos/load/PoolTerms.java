package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.SeenAllocation;
import dev.ordinal.chaos.history.SeenAmounts;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenContent;
import dev.ordinal.chaos.history.SeenDemand;
import dev.ordinal.chaos.history.SeenTenure;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.client.Tenure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The words of histories about pools in those of the Java client, and back. */
final class PoolTerms {
  private PoolTerms() {}

  static Operation operation(SeenChange.OnPools change) {
    Key key = ClientTerms.key(change.key());
    return switch (change) {
      case SeenChange.Allocate(_, String text, SeenTenure tenure, List<SeenDemand> demands) ->
          Operation.allocate(
              key,
              ClientTerms.value(text),
              tenure == null ? Tenure.forever() : ClientTerms.tenure(tenure),
              demands(demands));
      case SeenChange.Reallocate(_, List<SeenDemand> demands, Range pools) ->
          pools == null
              ? Operation.reallocate(key, demands(demands))
              : Operation.reallocate(key, ClientTerms.range(pools), demands(demands));
      case SeenChange.Update(_, String text) -> Operation.update(key, ClientTerms.value(text));
      case SeenChange.SetCapacity(_, String dimension, long amount) ->
          Operation.setCapacity(key, dimension, amount);
      case SeenChange.DeleteHolders(_, var rows) ->
          Operation.deleteHolders(key, ClientTerms.range(rows));
      case SeenChange.CreatePool(_, SeenAmounts capacity) ->
          Operation.createPool(key, amounts(capacity));
      case SeenChange.ResizePool(_, SeenAmounts capacity) ->
          Operation.resizePool(key, amounts(capacity));
      case SeenChange.ClosePool(_, boolean closed) ->
          closed ? Operation.closePool(key) : Operation.openPool(key);
    };
  }

  private static Demand[] demands(List<SeenDemand> demands) {
    return demands.stream().map(PoolTerms::demand).toArray(Demand[]::new);
  }

  private static Demand demand(SeenDemand demand) {
    List<Key> pools = demand.pools().stream().map(ClientTerms::key).toList();
    Demand plain = Demand.of(amounts(demand.amounts()), pools);
    Demand single =
        switch (demand.kind()) {
          case ORDINARY -> plain;
          case FORCED -> plain.forced();
          case RESERVING -> plain.reserving();
          case EXCLUSIVE -> Demand.exclusive(pools);
        };
    return single.distinct(demand.distinct());
  }

  static Amounts amounts(SeenAmounts amounts) {
    return Amounts.of(SeenAmounts.CPU, amounts.cpu()).and(SeenAmounts.MEMORY, amounts.memory());
  }

  static SeenContent content(Pool pool) {
    return new SeenContent.Pool(
        SeenAmounts.of(pool.capacity().toMap()),
        SeenAmounts.of(pool.used().toMap()),
        pool.allocations(),
        pool.isClosed());
  }

  static List<SeenAllocation> held(Row row) {
    return row.allocations().stream()
        .map(each ->
            new SeenAllocation(
                ClientTerms.text(each.pool()), SeenAmounts.of(each.amounts().toMap())))
        .toList();
  }

  static Map<String, List<String>> placements(Outcome.Committed outcome) {
    Map<String, List<String>> placements = new TreeMap<>();
    outcome
        .placements()
        .forEach((row, pools) ->
            placements.put(ClientTerms.text(row), pools.stream().map(ClientTerms::text).toList()));
    return placements;
  }
}
