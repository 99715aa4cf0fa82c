package dev.ordinal.batch.protocol;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Knows whether all instances have the attributes that a job requires. Then these are no
 * constraint. Most jobs require one: those of AWS Batch a log driver, and those of teams
 * containers.
 */
final class AttributeCoverage {
  private final Multiset<Need> required = HashMultiset.create();

  /** Holds the IDs of the instances that lack the attributes of a need. */
  private final Map<Need, Set<String>> lacking = new HashMap<>();

  void add(Need need) {
    required.add(attributesOf(need));
  }

  void remove(Need need) {
    required.remove(attributesOf(need));
  }

  boolean covers(Need need, Fleet fleet) {
    return (need.attributes().isEmpty() && need.containerAttributes().isEmpty())
        || lacking.computeIfAbsent(attributesOf(need), each -> search(each, fleet)).isEmpty();
  }

  /** Reads changed instances, and returns whether {@link #covers} has changed for any job. */
  boolean update(Collection<String> changed, Fleet fleet) {
    lacking.keySet().retainAll(required);
    boolean hasChanged = false;
    for (Map.Entry<Need, Set<String>> entry : lacking.entrySet()) {
      Set<String> ids = entry.getValue();
      boolean wasCovered = ids.isEmpty();
      for (String id : changed) {
        if (fleet.instance(id).filter(each -> lacks(each, entry.getKey())).isPresent()) {
          ids.add(id);
        } else {
          ids.remove(id);
        }
      }
      hasChanged |= wasCovered != ids.isEmpty();
    }
    return hasChanged;
  }

  private static Set<String> search(Need need, Fleet fleet) {
    return fleet.instances().stream()
        .filter(each -> lacks(each, need))
        .map(Instance::id)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static boolean lacks(Instance instance, Need need) {
    return instance.takesTasks() && instance.isAgentConnected() && !instance.lacks(need).isEmpty();
  }

  private static Need attributesOf(Need need) {
    return new Need(0, 0, List.of(), need.attributes(), 0, need.containerAttributes());
  }
}
