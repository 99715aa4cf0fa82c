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
  }
}
