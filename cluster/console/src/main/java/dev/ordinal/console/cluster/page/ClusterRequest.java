package dev.ordinal.console.cluster.page;

import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.console.cluster.source.ClusterSources;
import dev.ordinal.console.page.PageRequest;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.GrantedRights;

/** A request about a cluster, with the viewer's rights on clusters. */
final class ClusterRequest extends PageRequest {
  ClusterRequest(PageRequest request) {
    super(request);
  }

  /** Returns the viewer's rights, from its own grants alone. */
  Rights rights() {
    return GrantedRights.of(viewer().identity(), viewer().grants(), viewer().grants());
  }

  /** The name of the cluster, if the viewer may read clusters. */
  String readableCluster() {
    return cluster(AccessRule.Right.READ);
  }

  /** The same for another right. A team needs none on the keys, because its ownership limits it. */
  String cluster(AccessRule.Right right) {
    if (!rights().in(text("cluster")).isMember()) {
      viewer().require(right, ClusterSources.KEYS);
    }
    return required("cluster");
  }
}
