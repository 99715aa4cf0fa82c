package dev.ordinal.manager.api;

import dev.ordinal.manager.fields.RequestCheck;
import dev.ordinal.manager.launch.Engine;
import dev.ordinal.manager.launch.TaskRequests;
import dev.ordinal.manager.model.EcsException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** The operations of the ECS API, by name. */
public final class EcsApi {
  private final SortedMap<String, Operation<?>> operations = new TreeMap<>();
  private final SortedMap<String, Operation<?>> ownOperations = new TreeMap<>();
  private final ForeignArns foreignArns;

  public EcsApi(ApiContext site) {
    this.foreignArns = new ForeignArns(site);
    addClusters(new ClusterCalls(site));
    addInstances(new InstanceCalls(site), new Registration(site), new AttributeCalls(site));
    addDefinitions(new DefinitionCalls(site));
    ServiceOperations.addTo(this, site);
    addTasks(
        new LaunchCalls(site, new TaskRequests(new Engine(site.store(), site.realm()))),
        new TaskCalls(site),
        new ProtectionCalls(site));
    addReports(new ReportCalls(site));
    addTags(new TagCalls(site));
    addAccount(new AccountCalls(site));
    addCapacityProviders(new CapacityProviderCalls(site));
    new InspectionCalls(site).addTo(this);
  }

  /** An operation and the type of its request. */
  private record Operation<T>(Class<T> type, BiFunction<T, ApiRequest, Object> answer) {
    private String answer(String body, JsonNode tree, ApiRequest request, ForeignArns foreignArns) {
      T asked = ApiRequest.JSON.read(body, type);
      foreignArns.check(tree);
      return ApiRequest.JSON.write(answer.apply(asked, request));
    }
  }

  /**
   * Carries out an operation and returns its answer as JSON.
   *
   * @throws EcsException the error for the client
   */
  public String answer(String operation, String body, ApiRequest request) {
    JsonNode tree = tree(body);
    RequestCheck.check(operation, tree);
    Operation<?> known = operations.getOrDefault(operation, ownOperations.get(operation));
    if (known == null) {
      throw new EcsException(
          EcsException.Kind.UNKNOWN_OPERATION,
          "There is no operation %s. Known operations: %s",
          operation,
          String.join(", ", operations.keySet()));
    }
    return known.answer(body, tree, request, foreignArns);
  }

  /** A malformed body is reported when it is bound, with the field at which it fails. */
  private static JsonNode tree(String body) {
    try {
      return JsonMapper.shared().readTree(body);
    } catch (JacksonException malformed) {
      return MissingNode.getInstance();
    }
  }

  /** The record to which each operation's request is bound. */
  SortedMap<String, Class<?>> requestTypes() {
    SortedMap<String, Class<?>> types = new TreeMap<>();
    operations.forEach((name, operation) -> types.put(name, operation.type()));
    return types;
  }

  /** Registers an operation. */
  <T> void add(String name, Class<T> type, BiFunction<T, ApiRequest, Object> answer) {
    operations.put(name, new Operation<>(type, answer));
  }

  /** Registers an operation that ECS does not have. */
  <T> void addOwn(String name, Class<T> type, BiFunction<T, ApiRequest, Object> answer) {
    ownOperations.put(name, new Operation<>(type, answer));
  }

  private void addClusters(ClusterCalls calls) {
    add("CreateCluster", ClusterCalls.Create.class, calls::create);
    add("UpdateCluster", ClusterCalls.Update.class, calls::update);
    add("UpdateClusterSettings", ClusterCalls.Update.class, calls::update);
    add("PutClusterCapacityProviders", ClusterCalls.PutProviders.class, calls::putProviders);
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
    add("DeleteTaskDefinitions", DefinitionCalls.Delete.class, calls::delete);
    add("DescribeTaskDefinition", DefinitionCalls.Named.class, calls::describe);
    add("ListTaskDefinitions", DefinitionCalls.Listing.class, calls::list);
    add("ListTaskDefinitionFamilies", DefinitionCalls.Listing.class, calls::listFamilies);
  }

  private void addTags(TagCalls calls) {
    add("TagResource", TagCalls.Asked.class, calls::tag);
    add("UntagResource", TagCalls.Asked.class, calls::untag);
    add("ListTagsForResource", TagCalls.Asked.class, calls::list);
  }

  private void addAccount(AccountCalls calls) {
    add("PutAccountSetting", AccountCalls.Change.class, calls::put);
    add("PutAccountSettingDefault", AccountCalls.Change.class, calls::putDefault);
    add("DeleteAccountSetting", AccountCalls.Change.class, calls::delete);
    add("ListAccountSettings", AccountCalls.Listing.class, calls::list);
  }

  private void addCapacityProviders(CapacityProviderCalls calls) {
    add("CreateCapacityProvider", CapacityProviderCalls.Change.class, calls::create);
    add("UpdateCapacityProvider", CapacityProviderCalls.Change.class, calls::update);
    add("DeleteCapacityProvider", CapacityProviderCalls.Delete.class, calls::delete);
    add("DescribeCapacityProviders", CapacityProviderCalls.Describe.class, calls::describe);
  }

  private void addTasks(LaunchCalls launches, TaskCalls calls, ProtectionCalls protection) {
    add("RunTask", LaunchCalls.Run.class, launches::run);
    add("StartTask", LaunchCalls.Run.class, launches::startOn);
    add("StopTask", TaskCalls.Stop.class, calls::stop);
    add("DescribeTasks", TaskCalls.Describe.class, calls::describe);
    add("ListTasks", TaskCalls.Listing.class, calls::list);
    add("GetTaskProtection", ProtectionCalls.Asked.class, protection::get);
    add("UpdateTaskProtection", ProtectionCalls.Asked.class, protection::update);
  }

  private void addReports(ReportCalls reports) {
    add("DiscoverPollEndpoint", ReportCalls.Discover.class, reports::discoverPollEndpoint);
    add("SubmitTaskStateChange", ReportCalls.OfTask.class, reports::submitTask);
    add("SubmitContainerStateChange", ReportCalls.OfOneContainer.class, reports::submitContainer);
  }
}
