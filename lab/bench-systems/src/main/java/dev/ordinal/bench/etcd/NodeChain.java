package dev.ordinal.bench.etcd;

import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.Decision;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tasks that are placed together, on the first of {@code nodes} that has no conflict. */
record NodeChain(List<Decision.Choice> choices, List<Integer> nodes) {
  /**
   * The chains of a decision, with up to {@code candidates} nodes each.
   *
   * <p>No node is in two chains. etcd refuses a transaction that might write a key twice, and its
   * nested comparisons do not see each other's writes. Only a task that is alone on its first node
   * gets further ones, because these were chosen for its needs alone.
   */
  static List<NodeChain> of(Decision decision, int candidates) {
    List<List<Decision.Choice>> groups = decision.byNode();
    Set<Integer> named = new HashSet<>();
    groups.forEach(group -> named.add(group.getFirst().nodes().getFirst()));
    List<NodeChain> chains = new ArrayList<>();
    for (List<Decision.Choice> group : groups) {
      List<Integer> fitting = group.getFirst().nodes();
      List<Integer> nodes = new ArrayList<>(List.of(fitting.getFirst()));
      for (int i = 1; group.size() == 1 && i < fitting.size() && nodes.size() < candidates; i++) {
        if (named.add(fitting.get(i))) {
          nodes.add(fitting.get(i));
        }
      }
      chains.add(new NodeChain(group, nodes));
    }
    return chains;
  }

  List<Binding> bindings(int node) {
    return choices.stream().map(choice -> new Binding(node, choice.task())).toList();
  }
}
