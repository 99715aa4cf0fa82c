package dev.ordinal.ecscli;

import com.google.common.collect.Lists;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.scheduler.chain.ImageNeed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * Keeps the instances of {@code up} out of a real cluster, where they would take tasks and run no
 * image.
 */
record TrialCluster(ClusterApi api, FleetFolder folder, Configuration where) {
  private static final int DESCRIBED_MAX = 100;

  /** Throws {@link EcsException} unless the cluster is new, or has only such instances. */
  void require() throws IOException, InterruptedException {
    if (!exists()) {
      return;
    }
    List<String> all = api.list("ListContainerInstances", "containerInstanceArns", Map.of());
    List<String> own = folder.registered();
    List<String> others = all.stream().filter(arn -> !own.contains(arn)).toList();
    for (List<String> some : Lists.partition(others, DESCRIBED_MAX)) {
      if (!areStandIns(some)) {
        throw refusal("has real machines");
      }
    }
    if (all.isEmpty() && !isOwn() && (!isOnThisMachine() || hasServices())) {
      throw refusal("was not created by 'up', and may be waiting for real machines");
    }
  }

  private boolean exists() throws InterruptedException {
    return api.call("DescribeClusters", Map.of("clusters", List.of(api.cluster())))
        .at("/clusters/0/status")
        .asString("")
        .equals("ACTIVE");
  }

  private boolean areStandIns(List<String> instances) throws InterruptedException {
    return api.inCluster("DescribeContainerInstances", Map.of("containerInstances", instances))
        .path("containerInstances")
        .valueStream()
        .allMatch(each ->
            each.path("attributes").findValuesAsString("name").contains(ImageNeed.STAND_IN));
  }

  /** Whether an earlier {@code up} has not been undone. */
  private boolean isOwn() throws IOException {
    return folder
        .wanted()
        .filter(last -> last.size() > 0 && last.endpoint().equals(where.endpoint()))
        .isPresent();
  }

  private boolean isOnThisMachine() throws IOException {
    return InetAddress.getByName(URI.create(where.endpoint()).getHost()).isLoopbackAddress();
  }

  private boolean hasServices() throws InterruptedException {
    return !api.list("ListServices", "serviceArns", Map.of()).isEmpty();
  }

  private EcsException refusal(String why) {
    return EcsException.client(
        "cluster %s %s, but the instances of ecs-cli run no images; add a machine with"
            + " 'ordinal node join', or choose a new --cluster for a trial",
        api.cluster(), why);
  }
}
