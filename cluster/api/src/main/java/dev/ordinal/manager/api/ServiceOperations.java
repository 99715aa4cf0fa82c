package dev.ordinal.manager.api;

import static dev.ordinal.manager.access.ClusterRight.READ_CLUSTER;
import static dev.ordinal.manager.api.Guard.onEach;
import static dev.ordinal.manager.api.Guard.reads;
import static dev.ordinal.manager.api.Guard.worksIn;

/** Registers the operations on services. */
final class ServiceOperations {
  private ServiceOperations() {}

  static void addTo(EcsApi api, ApiContext site) {
    ServiceCalls calls = new ServiceCalls(site);
    api.add(
        "CreateService",
        ServiceCalls.Create.class,
        worksIn(ServiceCalls.Create::cluster),
        calls::create);
    api.add(
        "UpdateService",
        ServiceCalls.Update.class,
        worksIn(ServiceCalls.Update::cluster),
        calls::update);
    api.add(
        "DeleteService",
        ServiceCalls.Delete.class,
        worksIn(ServiceCalls.Delete::cluster),
        calls::delete);
    api.add(
        "DescribeServices",
        ServiceCalls.Describe.class,
        reads(ServiceCalls.Describe::cluster),
        calls::describe);
    api.add(
        "ListServices",
        ServiceCalls.Listing.class,
        reads(ServiceCalls.Listing::cluster),
        calls::list);
    DeploymentCalls history = new DeploymentCalls(site);
    api.add(
        "ListServiceDeployments",
        DeploymentCalls.Listing.class,
        reads(DeploymentCalls.Listing::clusterMeant),
        history::list);
    api.add(
        "DescribeServiceDeployments",
        DeploymentCalls.Describe.class,
        onEach(READ_CLUSTER, DeploymentCalls.Describe::clusters),
        history::describe);
    api.add(
        "DescribeServiceRevisions",
        DeploymentCalls.DescribeRevisions.class,
        onEach(READ_CLUSTER, DeploymentCalls.DescribeRevisions::clusters),
        history::describeRevisions);
    api.add(
        "StopServiceDeployment",
        DeploymentCalls.Stop.class,
        worksIn(asked -> asked.arn().cluster()),
        history::stop);
  }
}
