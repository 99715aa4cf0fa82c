package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.HolderListing;
import dev.ordinal.chaos.history.PoolJudge;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.simulation.conditions.Chance;
import java.util.List;
import java.util.stream.Stream;

/** A client that lists the holders of pools, and records each listing. */
record HolderLister(int number, LoadContext context, Chance chance) {
  private static final long REST_MILLIS_MAX = 200;

  void run() throws InterruptedException {
    try (OrdinalClient client = ClientProfile.IMPATIENT.connect(context.addresses())) {
      while (context.rest(chance, REST_MILLIS_MAX)) {
        tryToList(client);
      }
    }
  }

  private void tryToList(OrdinalClient client) {
    long began = System.nanoTime();
    try {
      Snapshot first = client.snapshot();
      List<SeenRow> earlier = rowsOf(first);
      List<String> pools = HolderListing.poolsIn(earlier);
      if (!pools.isEmpty()) {
        String pool = chance.pick(pools);
        HolderListing listing = new HolderListing(pool, holders(client, pool));
        List<SeenRow> unchanged =
            rowsOf(client.snapshot()).stream().filter(earlier::contains).toList();
        Span span = new Span(number, began, System.nanoTime());
        context.recorder().did(listing.asRead(span, first.order().value(), unchanged));
      }
    } catch (OrdinalException unanswered) {
      if (unanswered.kind() == OrdinalException.Kind.INVALID) {
        throw unanswered;
      }
    }
  }

  private static List<SeenRow> holders(OrdinalClient client, String pool) {
    try (Stream<Row> rows =
        client.holders(ClientTerms.key(pool), ClientTerms.range(PoolJudge.KEYS))) {
      return rows.map(ClientTerms::row).toList();
    }
  }

  private static List<SeenRow> rowsOf(Snapshot snapshot) {
    return ClientTerms.rows(snapshot, List.of(PoolJudge.KEYS));
  }
}
