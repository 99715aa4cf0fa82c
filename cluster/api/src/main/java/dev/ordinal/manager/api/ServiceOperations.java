package dev.ordinal.manager.api;

/** Registers the operations on services. */
final class ServiceOperations {
  private ServiceOperations() {}

  static void addTo(EcsApi api, ApiContext site) {
    ServiceCalls calls = new ServiceCalls(site);
    api.add("CreateService", ServiceCalls.Create.class, calls::create);
    api.add("UpdateService", ServiceCalls.Update.class, calls::update);
    api.add("DeleteService", ServiceCalls.Delete.class, calls::delete);
    api.add("DescribeServices", ServiceCalls.Describe.class, calls::describe);
    api.add("ListServices", ServiceCalls.Listing.class, calls::list);
    DeploymentCalls history = new DeploymentCalls(site);
    api.add("ListServiceDeployments", DeploymentCalls.Listing.class, history::list);
    api.add("DescribeServiceDeployments", DeploymentCalls.Describe.class, history::describe);
    api.add(
        "DescribeServiceRevisions",
        DeploymentCalls.DescribeRevisions.class,
        history::describeRevisions);
    api.add("StopServiceDeployment", DeploymentCalls.Stop.class, history::stop);
  }
}
