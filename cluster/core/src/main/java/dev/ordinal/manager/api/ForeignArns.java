package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Refuses a request that names a resource of another region or account. Operations look only at the
 * names in an ARN, so it would act on the resource of the same name here.
 *
 * <p>The region and account of any stored record are accepted too. A scheduler, or this manager
 * before a restart, may have created ARNs with other options. So is an empty account, which
 * Terraform's import sends when it is told not to ask Amazon for the account.
 */
record ForeignArns(ApiContext site) {
  /** Not {@code taskDefinition}: files that are brought from Amazon ECS name it by its old ARN. */
  private static final List<String> FIELDS =
      List.of(
          "cluster",
          "clusters",
          "service",
          "services",
          "serviceName",
          "task",
          "tasks",
          "containerInstance",
          "containerInstances",
          "resourceArn",
          "serviceDeploymentArn",
          "serviceDeploymentArns",
          "serviceRevisionArns");

  /** Throws {@link EcsException} for the first such ARN in {@code body}, which is valid JSON. */
  void check(String body) {
    JsonNode request = JsonMapper.shared().readTree(body);
    FIELDS.stream()
        .map(request::path)
        .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
        .filter(JsonNode::isString)
        .flatMap(value -> Realm.of(value.stringValue()).stream())
        .map(realm ->
            realm.account().isEmpty() ? new Realm(realm.region(), site.realm().account()) : realm)
        .distinct()
        .filter(realm -> !realm.equals(site.realm()) && !isStored(realm))
        .findFirst()
        .ifPresent(realm -> {
          throw EcsException.invalid(
              "Invalid identifier: an ARN is for region %s and account %s, but this manager serves"
                  + " %s and %s. Check the endpoint, or use the resource's name.",
              realm.region(), realm.account(), site.realm().region(), site.realm().account());
        });
  }

  private boolean isStored(Realm realm) {
    Predicate<String> isOfRealm = arn -> Realm.of(arn).filter(realm::equals).isPresent();
    return hasArn(site.store().latest(), isOfRealm) || hasArn(site.store().current(), isOfRealm);
  }

  private static boolean hasArn(Catalog seen, Predicate<String> wanted) {
    List<Cluster> clusters = seen.clusters();
    return clusters.stream().map(Cluster::clusterArn).anyMatch(wanted)
        || clusters.stream().anyMatch(each -> hasArn(seen, each.clusterName(), wanted))
        || seen.definitions().map(TaskDefinition::taskDefinitionArn).anyMatch(wanted)
        || seen.capacityProviders().map(CapacityProvider::capacityProviderArn).anyMatch(wanted);
  }

  private static boolean hasArn(Catalog seen, String cluster, Predicate<String> wanted) {
    return seen.tasks(cluster).map(task -> task.value().taskArn()).anyMatch(wanted)
        || seen.services(cluster).map(Service::serviceArn).anyMatch(wanted)
        || seen.instanceStates(cluster).stream()
            .anyMatch(state -> wanted.test(state.instance().containerInstanceArn()));
  }
}
