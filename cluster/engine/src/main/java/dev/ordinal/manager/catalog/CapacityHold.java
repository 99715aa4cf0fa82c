package dev.ordinal.manager.catalog;

import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Tenure;
import dev.ordinal.manager.placement.Amount;
import dev.ordinal.manager.placement.Held;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Describes what one holder has taken with {@link ClusterStore#hold}.
 *
 * @param rooms by instance
 */
record CapacityHold(Catalog seen, String cluster, String holder, SortedMap<String, Held> rooms) {
  CapacityHold {
    rooms = Collections.unmodifiableSortedMap(new TreeMap<>(rooms));
  }

  static CapacityHold of(Catalog seen, String cluster, String holder) {
    return new CapacityHold(
        seen, cluster, holder, seen.held(cluster).getOrDefault(holder, new TreeMap<>()));
  }

  boolean isEmpty() {
    return rooms.isEmpty();
  }

  /** Returns the lease of the hold. */
  long lease() {
    return rooms.values().iterator().next().lease();
  }

  /** Gives everything back as part of a transaction, which may use it at once. */
  Group end() {
    return become(new TreeMap<>(), 0);
  }

  /** Changes the hold to exactly {@code wanted}. New instances are held under {@code lease}. */
  Group become(SortedMap<String, Amount> wanted, long lease) {
    Group.Builder group = Group.builder();
    SortedSet<String> instances = new TreeSet<>(rooms.keySet());
    instances.addAll(wanted.keySet());
    for (String instance : instances) {
      Held before = rooms.get(instance);
      Amount had = before == null ? Amount.NONE : before.room();
      Amount has = wanted.getOrDefault(instance, Amount.NONE);
      long under = before == null ? lease : before.lease();
      // A deregistered instance has no counters, so nothing is claimed there.
      if (seen.view().get(Keys.freeCpu(cluster, instance)).isPresent()) {
        claim(group, Keys.freeCpu(cluster, instance), had.cpu() - has.cpu(), under);
        claim(group, Keys.freeMemory(cluster, instance), had.memory() - has.memory(), under);
      }
      Key key = Keys.HELD.key(cluster, instance, holder);
      group.operation(
          has.equals(Amount.NONE)
              ? Operation.delete(key)
              : Operation.put(
                  key, Documents.write(new Held(under, has)), new Tenure.Leased(under)));
    }
    return group.build();
  }

  private static void claim(Group.Builder group, Key counter, long delta, long lease) {
    if (delta != 0) {
      group.operation(new Operation.Claim(counter, delta, lease));
    }
  }
}
