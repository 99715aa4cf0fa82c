package dev.ordinal.examples;

import dev.ordinal.kit.SchedulerProgram;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.scheduler.chain.Instance;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Runs each task on the cheapest instance with enough capacity, or lets it wait if that costs more
 * than its bid. Among equally cheap instances it fills one before the next, so that empty ones can
 * be switched off.
 */
public final class Cheapest {
  /** Hundredths of a cent an hour: Amazon EC2 on demand, Linux, us-east-1, 2018. */
  private static final Map<String, Integer> PRICES =
      Map.of("t2.micro", 116, "t2.small", 230, "t2.medium", 464, "c5.large", 850);

  private Cheapest() {}

  /** A wish to run {@code count} tasks, each on an instance that costs at most {@code priceMax}. */
  record Bid(String name, String definition, int count, int priceMax) {
    Bid {
      // The kit leaves out a row whose constructor throws, and logs its key.
      if (name == null || definition == null || count < 1 || count > Wish.Run.COUNT_MAX) {
        throw new IllegalArgumentException(
            "a bid needs a name, a definition, and a count of 1 to 100");
      }
    }
  }

  /** The bids are rows in the store: {@code ecs/user/bids/NAME}. */
  static final Shelf<Bid> BIDS = Shelf.user("bids", Bid.class);

  public static void main(String... arguments) {
    SchedulerProgram.run("cheapest", _ -> Cheapest::wishes, arguments);
  }

  static List<Wish> wishes(Catalog seen) {
    return seen.all(BIDS).stream().map(Cheapest::wish).toList();
  }

  private static Wish wish(Bid bid) {
    return Wish.run(
            bid.name(),
            bid.definition(),
            fitting ->
                fitting.stream()
                    .filter(instance -> price(instance) <= bid.priceMax())
                    .min(
                        Comparator.comparingInt(Cheapest::price)
                            .thenComparingLong(instance -> instance.free().cpu())))
        .times(bid.count());
  }

  private static int price(Instance instance) {
    String type = String.valueOf(instance.attribute("ecs.instance-type"));
    return PRICES.getOrDefault(type, Integer.MAX_VALUE);
  }
}
