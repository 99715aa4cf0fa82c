package dev.ordinal.journal.model;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Operations on a few small pools, by the rows of {@link RandomGroups}. */
final class RandomPools {
  /** One sorts among the rows, so a range deletes it before some of them and after others. */
  static final List<Key> KEYS = List.of(Key.of("aa"), Key.of("p1"), Key.of("p2"));

  /** These too sort before and after the rows. */
  private static final List<Key> NAMES = List.of(Key.of("ab"), Key.of("port"));

  /** One name begins another, and one is also a word in the text of a pool. */
  private static final List<String> DIMENSIONS = List.of("cpu2", "allocations", "cpu");

  /** Each could be mistaken for another part of a pool's text. */
  private static final List<String> LABEL_WORDS =
      List.of("closed", "exclusive", "capacity", "reserved", "cpu", "1", "1/2");

  private final RandomGenerator random;
  private final RandomGroups parts;

  private boolean usesLevel08;
  private boolean usesLevel09;
  private boolean usesLabels;

  RandomPools(RandomGenerator random, RandomGroups parts) {
    this.random = random;
    this.parts = parts;
  }

  /** Adds the operations of feature level 0.8 from now on. */
  void useLevel08() {
    usesLevel08 = true;
  }

  void useLevel09() {
    usesLevel09 = true;
  }

  void useLabels() {
    usesLabels = true;
  }

  private boolean picksLevel09(int times) {
    return usesLevel09 && random.nextInt(times) == 0;
  }

  /** True once in this many {@code times}, and never before {@link #useLevel08}. */
  private boolean picksLevel08(int times) {
    return usesLevel08 && random.nextInt(times) == 0;
  }

  /** A transaction without reads and guards, so that only pools and leases can refuse it. */
  Transaction transaction() {
    if (random.nextInt(8) == 0) {
      List<Group> groups = KEYS.stream().map(key -> Group.of(create(key, true))).toList();
      return new Transaction(Origin.NONE, null, Mode.KEYS, Policy.INCREMENTAL, groups, List.of());
    }
    if (picksLevel08(12)) {
      Key closed = pool();
      Demand small = new Demand(Amounts.of("cpu=1"), List.of(closed));
      return Transaction.blind(
          List.of(
              new Operation.ChangePool(closed, null, true, true),
              new Operation.Reallocate(parts.likelyValue(), List.of(small), true)));
    }
    if (picksLevel09(2)) {
      return Transaction.blind(
          Stream.generate(this::reshuffle).limit(1 + random.nextInt(3)).toList());
    }
    if (picksLevel08(6)) {
      List<Alternative> choices =
          Stream.generate(() -> new Alternative(List.of(), List.of(allocation(true), step(true))))
              .limit(3)
              .toList();
      List<Group> groups =
          List.of(new Group(List.of(), List.of(), List.of(), choices), Group.of(step(true)));
      return new Transaction(Origin.NONE, null, Mode.KEYS, Policy.INCREMENTAL, groups, List.of());
    }
    return Transaction.blind(
        random.nextInt(12) == 0
            ? replacement()
            : Stream.generate(() -> random.nextInt(3) == 0 ? step(true) : allocation(true))
                .limit(1 + random.nextInt(2))
                .toList());
  }

  /** Tasks of few sizes on single candidates, so that one often needs what another frees. */
  private Operation reshuffle() {
    Key row = parts.likelyValue();
    Amounts size = Amounts.of("cpu=" + 4 * (1 + random.nextInt(2)));
    Demand plain = new Demand(size, List.of(pool()));
    Tenure ending = random.nextBoolean() ? new Tenure.Limited(1) : new Tenure.Leased(parts.lease());
    return switch (random.nextInt(12)) {
      case 0 -> new Operation.Delete(row, true);
      case 1 -> step(true);
      case 7 -> new Operation.ChangePool(pool(), null, random.nextInt(3) == 0, true);
      case 6 -> new Operation.SetCapacity(pool(), "cpu", 4L * random.nextInt(4));
      case 2, 3 -> move(row, List.of(plain), true);
      case 4, 5 -> {
        Demand reserving = new Demand(size, plain.pools(), Demand.Kind.RESERVING, 1);
        yield new Operation.Put(row, parts.value(), true, ending, List.of(reserving));
      }
      default -> {
        Demand quota = new Demand(Amounts.of("cpu=1"), List.of(pool()));
        List<Demand> demands = List.of(plain, random.nextBoolean() ? quota : names());
        Tenure tenure = random.nextBoolean() ? Tenure.FOREVER : ending;
        yield new Operation.Put(row, parts.value(), true, tenure, demands);
      }
    };
  }

  /** A partial move replaces the allocations from the narrowest range that has its candidates. */
  private Operation move(Key row, List<Demand> demands, boolean blind) {
    if (!picksLevel09(2)) {
      return new Operation.Reallocate(row, demands, blind);
    }
    TreeSet<Key> pools = new TreeSet<>();
    demands.forEach(demand -> pools.addAll(demand.pools()));
    if (pools.isEmpty() || random.nextBoolean()) {
      pools.add(pool());
    }
    KeyRange replaced = new KeyRange(pools.first(), KeyRange.of(pools.last()).end());
    return new Operation.Reallocate(row, demands, replaced, blind);
  }

  private Demand names() {
    List<Key> names =
        Stream.generate(() -> random.nextInt(8) == 0 ? pool() : NAMES.get(random.nextInt(2)))
            .limit(1 + random.nextInt(2))
            .toList();
    int distinct = 1 + random.nextInt(Set.copyOf(names).size());
    return new Demand(Amounts.NONE, names, Demand.Kind.EXCLUSIVE, distinct);
  }

  /** Deletes a pool, frees some rows, and uses the pool's key again, in any order. */
  private List<Operation> replacement() {
    Key pool = pool();
    List<Operation> operations = new ArrayList<>();
    operations.add(new Operation.Delete(pool, true));
    operations.add(
        picksLevel08(2) ? deleteHolders(pool) : new Operation.DeleteRange(parts.range(), true));
    operations.add(allocation(true));
    operations.add(
        random.nextInt(4) == 0 ? new Operation.Put(pool, parts.value(), true) : create(pool, true));
    Collections.shuffle(operations, random);
    return operations;
  }

  Operation allocation(boolean blind) {
    int count = random.nextBoolean() ? 1 : random.nextInt(usesLevel08 ? 7 : 5);
    List<Demand> demands = Stream.generate(this::demand).limit(count).toList();
    if (picksLevel08(3)) {
      return move(parts.likelyValue(), demands, blind);
    }
    Tenure tenure = random.nextBoolean() ? Tenure.FOREVER : parts.tenure();
    return new Operation.Put(parts.likelyValue(), parts.value(), blind, tenure, demands);
  }

  /** An operation that a conditional transaction may have too. */
  Operation step(boolean blind) {
    if (usesLabels && random.nextInt(4) == 0) {
      return new Operation.LabelPool(
          pool(), Stream.generate(this::labelChange).limit(random.nextInt(4)).toList());
    }
    if (usesLabels && random.nextInt(3) == 0) {
      Key row = parts.likelyValue();
      return random.nextBoolean()
          ? new Operation.Extend(row, 1 + random.nextInt(900), blind)
          : new Operation.Put(
              row, parts.value(), blind, new Tenure.Limited(1 + random.nextInt(900)));
    }
    if (picksLevel08(2)) {
      return switch (random.nextInt(4)) {
        case 0 -> new Operation.UpdateValue(parts.likelyValue(), parts.value(), blind);
        case 1 -> deleteHolders(pool());
        default ->
            new Operation.SetCapacity(
                pool(), DIMENSIONS.get(random.nextInt(DIMENSIONS.size())), 3L * random.nextInt(5));
      };
    }
    return switch (random.nextInt(8)) {
      case 0 -> create(pool(), blind);
      case 1 -> new Operation.ChangePool(pool(), capacity(), null, blind);
      case 2 -> new Operation.ChangePool(pool(), capacity(), random.nextBoolean(), blind);
      case 3 -> new Operation.ChangePool(pool(), null, random.nextBoolean(), blind);
      case 4, 5 -> new Operation.Delete(parts.anyKey(), blind);
      default -> new Operation.Put(parts.anyKey(), parts.value(), blind, parts.tenure());
    };
  }

  private Operation.LabelPool.Change labelChange() {
    String name = LABEL_WORDS.get(random.nextInt(LABEL_WORDS.size()));
    String value = LABEL_WORDS.get(random.nextInt(LABEL_WORDS.size()));
    return new Operation.LabelPool.Change(name, random.nextInt(3) == 0 ? null : value);
  }

  private Operation create(Key key, boolean blind) {
    return new Operation.CreatePool(key, capacity(), blind);
  }

  private Operation deleteHolders(Key pool) {
    return new Operation.DeleteHolders(
        pool, random.nextBoolean() ? KeyRange.EVERYTHING : parts.range());
  }

  private Demand demand() {
    if (picksLevel09(8)) {
      return names();
    }
    Amounts amounts = amounts(0.5, 7);
    List<Key> pools = Stream.generate(this::pool).limit(1 + random.nextInt(3)).toList();
    int distinct = picksLevel08(3) ? 1 + random.nextInt(Set.copyOf(pools).size()) : 1;
    if (amounts.dimensions() > 0 && picksLevel09(6)) {
      return new Demand(amounts, pools, Demand.Kind.RESERVING, distinct);
    }
    Demand.Kind kind = picksLevel08(4) ? Demand.Kind.FORCED : Demand.Kind.ORDINARY;
    return new Demand(amounts, pools, kind, distinct);
  }

  private Amounts capacity() {
    return amounts(0.9, 25);
  }

  private Amounts amounts(double namedRate, int usualUntil) {
    StringJoiner text = new StringJoiner(" ");
    for (String name : DIMENSIONS) {
      long amount = random.nextInt(usualUntil);
      if (random.nextDouble() < namedRate) {
        text.add(name + "=" + (random.nextInt(12) == 0 ? Long.MAX_VALUE - amount : amount));
      }
    }
    return Amounts.of(text.toString());
  }

  private Key pool() {
    if (picksLevel09(25)) {
      return NAMES.get(random.nextInt(NAMES.size()));
    }
    return random.nextInt(15) == 0 ? parts.anyKey() : KEYS.get(random.nextInt(KEYS.size()));
  }
}
