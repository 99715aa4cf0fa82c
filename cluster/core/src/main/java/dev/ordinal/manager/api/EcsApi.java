package dev.ordinal.manager.api;

import dev.ordinal.manager.launch.TaskLauncher;
import dev.ordinal.manager.model.EcsException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** The operations of the ECS API, by name. */
public final class EcsApi {
  private final SortedMap<String, Operation<?>> operations = new TreeMap<>();

  public EcsApi(ApiContext site) {
    addClusters(new ClusterCalls(site));
    addInstances(new InstanceCalls(site), new Registration(site), new AttributeCalls(site));
    addDefinitions(new DefinitionCalls(site));
    ServiceOperations.addTo(this, site);
    addTasks(
        new TaskCalls(site, new TaskLauncher(site.store(), site.realm())), new ReportCalls(site));
  }

  /** An operation and the type of its request. */
  private record Operation<T>(Class<T> type, BiFunction<T, ApiRequest, Object> answer) {
    private String answer(String body, ApiRequest request) {
      return ApiRequest.JSON.write(answer.apply(ApiRequest.JSON.read(body, type), request));
    }
  }

  /**
   * Carries out an operation and returns its answer as JSON.
   *
   * @throws EcsException the error for the client
   */
  public String answer(String operation, String body, ApiRequest request) {
    Operation<?> known = operations.get(operation);
    if (known == null) {
      throw new EcsException(
          EcsException.Kind.UNKNOWN_OPERATION,
          "There is no operation %s. Known operations: %s",
          operation,
          String.join(", ", operations.keySet()));
    }
    return known.answer(body, request);
  }

  /** Registers an operation. */
  <T> void add(String name, Class<T> type, BiFunction<T, ApiRequest, Object> answer) {
    operations.put(name, new Operation<>(type, answer));
  }

  private void addClusters(ClusterCalls calls) {
    add("CreateCluster", ClusterCalls.Create.class, calls::create);
    add("DeleteCluster", ClusterCalls.Delete.class, calls::delete);
    add("DescribeClusters", ClusterCalls.Describe.class, calls::describe);
    add("ListClusters", ClusterCalls.Listing.class, calls::list);
  }

  private void addInstances(
      InstanceCalls calls, Registration registration, AttributeCalls attributes) {
    add("RegisterContainerInstance", Registration.Register.class, registration::register);
    add("DeregisterContainerInstance", InstanceCalls.Deregister.class, calls::deregister);
    add("DescribeContainerInstances", InstanceCalls.Describe.class, calls::describe);
    add("ListContainerInstances", InstanceCalls.Listing.class, calls::list);
    add("UpdateContainerInstancesState", InstanceCalls.Update.class, calls::updateState);
    add("UpdateContainerAgent", InstanceCalls.UpdateAgent.class, calls::updateAgent);
    add("PutAttributes", AttributeCalls.Change.class, attributes::put);
    add("DeleteAttributes", AttributeCalls.Change.class, attributes::delete);
    add("ListAttributes", AttributeCalls.Listing.class, attributes::list);
  }

  private void addDefinitions(DefinitionCalls calls) {
    add("RegisterTaskDefinition", DefinitionCalls.Register.class, calls::register);
    add("DeregisterTaskDefinition", DefinitionCalls.Named.class, calls::deregister);
    add("DescribeTaskDefinition", DefinitionCalls.Named.class, calls::describe);
    add("ListTaskDefinitions", DefinitionCalls.Listing.class, calls::list);
    add("ListTaskDefinitionFamilies", DefinitionCalls.Listing.class, calls::listFamilies);
  }

  private void addTasks(TaskCalls calls, ReportCalls reports) {
    add("RunTask", TaskCalls.Run.class, calls::run);
    add("StartTask", TaskCalls.Run.class, calls::startOn);
    add("StopTask", TaskCalls.Stop.class, calls::stop);
    add("DescribeTasks", TaskCalls.Describe.class, calls::describe);
    add("ListTasks", TaskCalls.Listing.class, calls::list);
    add("DiscoverPollEndpoint", ReportCalls.Discover.class, reports::discoverPollEndpoint);
    add("SubmitTaskStateChange", ReportCalls.OfTask.class, reports::submitTask);
    add("SubmitContainerStateChange", ReportCalls.OfOneContainer.class, reports::submitContainer);
  }
}
