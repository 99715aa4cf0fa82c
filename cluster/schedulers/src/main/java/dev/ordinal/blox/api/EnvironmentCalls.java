package dev.ordinal.blox.api;

import dev.ordinal.blox.model.DaemonDeployment;
import dev.ordinal.blox.model.Environment;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The requests to the daemon scheduler service. */
record EnvironmentCalls(ApiContext site) {
  private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_-]{1,30}");
  private static final Pattern TOKEN =
      Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}");

  record InstanceGroup(@Nullable String cluster) {}

  record Asked(
      @Nullable String name,
      @Nullable InstanceGroup instanceGroup,
      @Nullable String taskDefinition) {}

  record DescribedEnvironment(
      String name,
      String deploymentToken,
      InstanceGroup instanceGroup,
      String taskDefinition,
      String health) {
    static DescribedEnvironment of(Environment environment) {
      return new DescribedEnvironment(
          environment.name(),
          environment.deploymentToken(),
          new InstanceGroup(environment.cluster()),
          environment.taskDefinition(),
          environment.isHealthy() ? "healthy" : "unhealthy");
    }
  }

  record DescribedDeployment(
      String id,
      String status,
      String taskDefinition,
      String environmentName,
      List<String> failedInstances) {
    static DescribedDeployment of(Environment environment, DaemonDeployment deployment) {
      return new DescribedDeployment(
          deployment.id(),
          deployment.status().name().toLowerCase(Locale.ROOT),
          deployment.taskDefinition(),
          environment.name(),
          deployment.failedInstances());
    }
  }

  DescribedEnvironment create(Call call) {
    Asked asked = Call.JSON.read(call.body(), Asked.class);
    String name = given(asked.name(), "name");
    if (!NAME.matcher(name).matches()) {
      throw ApiException.invalid(
          "name has 1 to 30 letters, digits, hyphens and underscores, this one is '%s'", name);
    }
    InstanceGroup group = asked.instanceGroup();
    String cluster = given(group == null ? null : group.cluster(), "instanceGroup.cluster");
    String definition = given(asked.taskDefinition(), "taskDefinition");
    String token = newToken();
    return DescribedEnvironment.of(
        site.change(draft -> {
          Cluster home = activeCluster(draft, cluster);
          Environment environment =
              new Environment(
                  name,
                  home.clusterArn(),
                  usableDefinition(draft, home.clusterName(), definition),
                  token,
                  List.of());
          if (draft.on(Environment.SHELF, name).isPresent()) {
            throw ApiException.invalid("An environment with name %s already exists", name);
          }
          draft.put(Environment.SHELF, name, environment);
          return environment;
        }));
  }

  private static String given(@Nullable String value, String field) {
    if (value == null || value.isBlank()) {
      throw ApiException.invalid("%s is required", field);
    }
    return value;
  }

  private static String newToken() {
    return UUID.randomUUID().toString();
  }

  private static Cluster activeCluster(Catalog catalog, String text) {
    Cluster cluster =
        catalog
            .cluster(Call.clusterName(text))
            .orElseThrow(() -> ApiException.notFound("Cluster %s does not exist", text));
    if (!cluster.isActive()) {
      throw ApiException.notFound("Cluster is inactive: %s", text);
    }
    return cluster;
  }

  /** Returns its ARN. */
  private static String usableDefinition(Catalog catalog, String cluster, String text) {
    TaskDefinition definition =
        catalog
            .definition(text)
            .orElseThrow(() -> ApiException.notFound("TaskDefinition %s does not exist", text));
    if (!definition.isActive()) {
      throw ApiException.notFound("TaskDefinition is inactive: %s", text);
    }
    Sandboxes.check(catalog, cluster, Entitlement.OF_DAEMON.share(), definition);
    return definition.taskDefinitionArn();
  }

  Listing<DescribedEnvironment> list(Call call) {
    call.checkFilters(List.of("cluster"));
    Optional<String> cluster = call.cluster();
    return new Listing<>(
        site.store().current().all(Environment.SHELF).stream()
            .filter(each -> cluster.isEmpty() || cluster.get().equals(each.clusterName()))
            .map(DescribedEnvironment::of)
            .toList());
  }

  DescribedEnvironment get(String name) {
    return DescribedEnvironment.of(known(site.store().current(), name));
  }

  private static Environment known(Catalog catalog, String name) {
    return catalog
        .on(Environment.SHELF, name)
        .orElseThrow(() -> ApiException.notFound("Environment %s does not exist", name));
  }

  /** Sets the task definition of the next deployment. */
  DescribedEnvironment update(String name, Call call) {
    Asked asked = Call.JSON.read(call.body(), Asked.class);
    String definition = given(asked.taskDefinition(), "taskDefinition");
    String token = newToken();
    return DescribedEnvironment.of(
        change(
            name,
            (present, seen) ->
                present.with(usableDefinition(seen, present.clusterName(), definition), token)));
  }

  private Environment change(String name, BiFunction<Environment, Catalog, Environment> change) {
    return site.change(draft -> {
      Environment changed = change.apply(known(draft, name), draft);
      draft.put(Environment.SHELF, name, changed);
      return changed;
    });
  }

  /** Deletes an environment. Its tasks keep running, but are no longer restarted. */
  void delete(String name) {
    site.store().update(draft -> draft.delete(Environment.SHELF, name));
  }

  /** Starts a deployment. Each token works once, so a repeated request starts no second one. */
  DescribedDeployment deploy(String name, Call call) {
    String token = given(call.parameter("deploymentToken").orElse(null), "deploymentToken");
    if (!TOKEN.matcher(token).matches()) {
      throw ApiException.invalid("deploymentToken is a lower-case UUID, not '%s'", token);
    }
    String id = newToken();
    String next = newToken();
    Environment deploying =
        change(name, (present, _) -> checked(present, token).deploying(id, next, site.now()));
    return DescribedDeployment.of(deploying, deploying.present().orElseThrow());
  }

  private static Environment checked(Environment environment, String token) {
    environment
        .deployedBy(token)
        .ifPresent(deployment -> {
          throw ApiException.invalid(
              "Deployment token %s was used already, for deployment %s", token, deployment.id());
        });
    if (!environment.deploymentToken().equals(token)) {
      throw ApiException.invalid(
          "Deployment token %s is outdated; the environment has the current one", token);
    } else if (environment.isDeploying()) {
      throw ApiException.invalid(
          "There is already a deployment in progress in environment %s", environment.name());
    }
    return environment;
  }

  Listing<DescribedDeployment> deployments(String name) {
    Environment environment = known(site.store().current(), name);
    return new Listing<>(
        environment.deployments().stream()
            .map(deployment -> DescribedDeployment.of(environment, deployment))
            .toList());
  }

  DescribedDeployment deployment(String name, String id) {
    return deployments(name).items().stream()
        .filter(deployment -> deployment.id().equals(id))
        .findFirst()
        .orElseThrow(() ->
            ApiException.notFound("Deployment %s does not exist for environment %s", id, name));
  }
}
