package dev.ordinal.experiment.placement;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.demo.model.ResourceRequest;

/** The number of nodes by the first check that a request fails there. */
record Explanation(int nodes, int spec, int cpu, int memory, int gpu, int fitting) {
  static Explanation of(ClusterView view, ResourceRequest request) {
    Multiset<FailedCheck> failed = EnumMultiset.create(FailedCheck.class);
    view.cluster().nodes().forEach(node -> failed.add(view.obstacle(node, request)));
    return new Explanation(
        failed.size(),
        failed.count(FailedCheck.SPEC),
        failed.count(FailedCheck.CPU),
        failed.count(FailedCheck.MEMORY),
        failed.count(FailedCheck.GPU),
        failed.count(FailedCheck.NONE));
  }
}
