package dev.ordinal.manager.api;

import static dev.ordinal.manager.access.ClusterRight.AGENT;
import static dev.ordinal.manager.access.ClusterRight.READ_CLUSTER;
import static dev.ordinal.manager.access.ClusterRight.READ_FAMILY;
import static dev.ordinal.manager.access.ClusterRight.WRITE_FAMILY;
import static dev.ordinal.manager.api.Guard.agentOf;
import static dev.ordinal.manager.api.Guard.onEach;
import static dev.ordinal.manager.api.Guard.onSome;
import static dev.ordinal.manager.api.Guard.reads;
import static dev.ordinal.manager.api.Guard.readsOrAgentOf;
import static dev.ordinal.manager.api.Guard.worksIn;
import static dev.ordinal.manager.api.Guard.writes;
import static dev.ordinal.manager.api.Guard.writesAll;

import com.google.common.collect.Sets;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.TaskRequests;
import dev.ordinal.manager.fields.FieldTable;
import dev.ordinal.manager.fields.RequestCheck;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.protocol.ReportBatch;
import java.util.Set;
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
  private record Operation<T>(
      Class<T> type, Guard<T> guard, BiFunction<T, ApiRequest, Object> answer) {
    private String answer(String body, JsonNode tree, ApiRequest request, ForeignArns foreignArns) {
      T asked = ApiRequest.JSON.read(body, type);
      guard.check(asked, request.rights());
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
    RequestCheck.check(FieldTable.ECS, operation, tree);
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

  /** The names of all operations, including those that ECS does not have. */
  Set<String> names() {
    return Sets.union(operations.keySet(), ownOperations.keySet());
  }

  /** Registers an operation. */
  <T> void add(
      String name, Class<T> type, Guard<T> guard, BiFunction<T, ApiRequest, Object> answer) {
    operations.put(name, new Operation<>(type, guard, answer));
  }

  /** Registers an operation that ECS does not have. */
  <T> void addOwn(
      String name, Class<T> type, Guard<T> guard, BiFunction<T, ApiRequest, Object> answer) {
    ownOperations.put(name, new Operation<>(type, guard, answer));
  }

  private void addClusters(ClusterCalls calls) {
    add(
        "CreateCluster",
        ClusterCalls.Create.class,
        writes(ClusterCalls.Create::clusterName),
        calls::create);
    add(
        "UpdateCluster",
        ClusterCalls.Update.class,
        writes(ClusterCalls.Update::cluster),
        calls::update);
    add(
        "UpdateClusterSettings",
        ClusterCalls.Update.class,
        writes(ClusterCalls.Update::cluster),
        calls::update);
    add(
        "PutClusterCapacityProviders",
        ClusterCalls.PutProviders.class,
        writes(ClusterCalls.PutProviders::cluster),
        calls::putProviders);
    add(
        "DeleteCluster",
        ClusterCalls.Delete.class,
        writes(ClusterCalls.Delete::cluster),
        calls::delete);
    add(
        "DescribeClusters",
        ClusterCalls.Describe.class,
        onEach(READ_CLUSTER, ClusterCalls.Describe::names),
        calls::describe);
    add("ListClusters", ClusterCalls.Listing.class, onSome(READ_CLUSTER), calls::list);
  }

  private void addInstances(
      InstanceCalls calls, Registration registration, AttributeCalls attributes) {
    add(
        "RegisterContainerInstance",
        Registration.Register.class,
        agentOf(Registration.Register::cluster),
        registration::register);
    add(
        "DeregisterContainerInstance",
        InstanceCalls.Deregister.class,
        writes(InstanceCalls.Deregister::cluster),
        calls::deregister);
    add(
        "DescribeContainerInstances",
        InstanceCalls.Describe.class,
        readsOrAgentOf(InstanceCalls.Describe::cluster),
        calls::describe);
    add(
        "ListContainerInstances",
        InstanceCalls.Listing.class,
        reads(InstanceCalls.Listing::cluster),
        calls::list);
    add(
        "UpdateContainerInstancesState",
        InstanceCalls.Update.class,
        writes(InstanceCalls.Update::cluster),
        calls::updateState);
    add(
        "UpdateContainerAgent",
        InstanceCalls.UpdateAgent.class,
        writes(InstanceCalls.UpdateAgent::cluster),
        calls::updateAgent);
    add(
        "PutAttributes",
        AttributeCalls.Change.class,
        writes(AttributeCalls.Change::cluster),
        attributes::put);
    add(
        "DeleteAttributes",
        AttributeCalls.Change.class,
        writes(AttributeCalls.Change::cluster),
        attributes::delete);
    add(
        "ListAttributes",
        AttributeCalls.Listing.class,
        reads(AttributeCalls.Listing::cluster),
        attributes::list);
  }

  private void addDefinitions(DefinitionCalls calls) {
    add(
        "RegisterTaskDefinition",
        DefinitionCalls.Register.class,
        onEach(WRITE_FAMILY, DefinitionCalls.Register::families),
        calls::register);
    add(
        "DeregisterTaskDefinition",
        DefinitionCalls.Named.class,
        onEach(WRITE_FAMILY, DefinitionCalls.Named::families),
        calls::deregister);
    add(
        "DeleteTaskDefinitions",
        DefinitionCalls.Delete.class,
        onEach(WRITE_FAMILY, DefinitionCalls.Delete::families),
        calls::delete);
    add(
        "DescribeTaskDefinition",
        DefinitionCalls.Named.class,
        onEach(READ_FAMILY, DefinitionCalls.Named::families),
        calls::describe);
    add("ListTaskDefinitions", DefinitionCalls.Listing.class, onSome(READ_FAMILY), calls::list);
    add(
        "ListTaskDefinitionFamilies",
        DefinitionCalls.Listing.class,
        onSome(READ_FAMILY),
        calls::listFamilies);
  }

  /** The resource decides which right these need, so they check it themselves. */
  private void addTags(TagCalls calls) {
    add("TagResource", TagCalls.Asked.class, (_, rights) -> rights.requireAny(), calls::tag);
    add("UntagResource", TagCalls.Asked.class, (_, rights) -> rights.requireAny(), calls::untag);
    add(
        "ListTagsForResource",
        TagCalls.Asked.class,
        (_, rights) -> rights.requireAny(),
        calls::list);
  }

  private void addAccount(AccountCalls calls) {
    add("PutAccountSetting", AccountCalls.Change.class, writesAll(), calls::put);
    add("PutAccountSettingDefault", AccountCalls.Change.class, writesAll(), calls::putDefault);
    add("DeleteAccountSetting", AccountCalls.Change.class, writesAll(), calls::delete);
    add("ListAccountSettings", AccountCalls.Listing.class, onSome(READ_CLUSTER), calls::list);
  }

  private void addCapacityProviders(CapacityProviderCalls calls) {
    add("CreateCapacityProvider", CapacityProviderCalls.Change.class, writesAll(), calls::create);
    add("UpdateCapacityProvider", CapacityProviderCalls.Change.class, writesAll(), calls::update);
    add("DeleteCapacityProvider", CapacityProviderCalls.Delete.class, writesAll(), calls::delete);
    add(
        "DescribeCapacityProviders",
        CapacityProviderCalls.Describe.class,
        onSome(READ_CLUSTER),
        calls::describe);
  }

  private void addTasks(LaunchCalls launches, TaskCalls calls, ProtectionCalls protection) {
    add("RunTask", LaunchCalls.Run.class, worksIn(LaunchCalls.Run::cluster), launches::run);
    add("StartTask", LaunchCalls.Run.class, worksIn(LaunchCalls.Run::cluster), launches::startOn);
    add("StopTask", TaskCalls.Stop.class, worksIn(TaskCalls.Stop::cluster), calls::stop);
    add(
        "DescribeTasks",
        TaskCalls.Describe.class,
        readsOrAgentOf(TaskCalls.Describe::cluster),
        calls::describe);
    add("ListTasks", TaskCalls.Listing.class, reads(TaskCalls.Listing::cluster), calls::list);
    add(
        "GetTaskProtection",
        ProtectionCalls.Asked.class,
        reads(ProtectionCalls.Asked::cluster),
        protection::get);
    add(
        "UpdateTaskProtection",
        ProtectionCalls.Asked.class,
        worksIn(ProtectionCalls.Asked::cluster),
        protection::update);
  }

  private void addReports(ReportCalls reports) {
    add(
        "DiscoverPollEndpoint",
        ReportCalls.Discover.class,
        onSome(AGENT),
        reports::discoverPollEndpoint);
    add(
        "SubmitTaskStateChange",
        ReportCalls.OfTask.class,
        agentOf(ReportCalls.OfTask::cluster),
        reports::submitTask);
    addOwn(
        ReportBatch.OPERATION,
        ReportCalls.OfTasks.class,
        agentOf(ReportCalls.OfTasks::cluster),
        reports::submitTasks);
    add(
        "SubmitContainerStateChange",
        ReportCalls.OfOneContainer.class,
        agentOf(ReportCalls.OfOneContainer::cluster),
        reports::submitContainer);
  }
}
