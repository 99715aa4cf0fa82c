package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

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

  /** Throws {@link EcsException} for the first such ARN in {@code request}. */
  void check(JsonNode request) {
    Set<Realm> named = new LinkedHashSet<>();
    for (String field : FIELDS) {
      JsonNode value = request.path(field);
      for (JsonNode each : value.isArray() ? value : List.of(value)) {
        if (each.isString()) {
          Realm.of(each.stringValue()).map(this::withAccount).ifPresent(named::add);
        }
      }
    }
    for (Realm realm : named) {
      if (!realm.equals(site.realm()) && !isStored(realm)) {
        throw EcsException.invalid(
            "Invalid identifier: an ARN is for region %s and account %s, but this manager serves"
                + " %s and %s. Check the endpoint, or use the resource's name.",
            realm.region(), realm.account(), site.realm().region(), site.realm().account());
      }
    }
  }

  private Realm withAccount(Realm realm) {
    return realm.account().isEmpty() ? new Realm(realm.region(), site.realm().account()) : realm;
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
