package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceDeployment;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ARN of a service deployment or a service revision. Both end with the digits of the
 * deployment's ID, by which Terraform matches them.
 */
record DeploymentArn(String cluster, String service, String number) {
  static final String DEPLOYMENT = "service-deployment";
  static final String REVISION = "service-revision";

  private static final Pattern FORM =
      Pattern.compile("arn:[^:]*:ecs:[^:]*:[^:]*:([^/]+)/([^/]+)/([^/]+)/([^/]+)");

  /** An entry of the history, with its service. */
  record Entry(ManagedService service, ServiceDeployment deployment) {}

  /** Returns the ARN of this kind for the deployment {@code id} of {@code service}. */
  static String of(String kind, Service service, String id) {
    String cluster = service.clusterArn();
    return "%s:%s/%s/%s/%s"
        .formatted(
            cluster.substring(0, cluster.lastIndexOf(':')),
            kind,
            service.clusterName(),
            service.serviceName(),
            id.substring(id.lastIndexOf('/') + 1));
  }

  /** Throws {@link EcsException} unless {@code text} is an ARN of this kind. */
  static DeploymentArn parse(String kind, String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches() || !parts.group(1).equals(kind)) {
      throw EcsException.invalid(
          "%s is not the ARN of a %s. It must end with %s/CLUSTER/SERVICE/ID.", text, kind, kind);
    }
    return new DeploymentArn(parts.group(2), parts.group(3), parts.group(4));
  }

  Optional<Entry> find(Catalog catalog) {
    return ServiceRecords.find(catalog, cluster, service)
        .flatMap(found ->
            found.details().history().stream()
                .filter(each -> each.id().endsWith("/" + number))
                .findFirst()
                .map(each -> new Entry(found, each)));
  }
}
