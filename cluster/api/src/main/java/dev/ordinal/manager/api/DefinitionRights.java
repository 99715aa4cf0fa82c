package dev.ordinal.manager.api;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskRole;
import dev.ordinal.manager.secrets.syntax.SecretReference;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Guards task definitions and secrets, which all clusters share. Without this check, the key of one
 * cluster could run a task there that prints the secrets of another.
 */
public final class DefinitionRights {
  private DefinitionRights() {}

  /** The family in the name or ARN of a definition. */
  public static String family(String definition) {
    return Realm.name(Realm.Kind.TASK_DEFINITION, definition).split(":", 2)[0];
  }

  /** Requires the rights to read {@code definition}, and to use its role and all its secrets. */
  public static void requireUse(Rights rights, TaskDefinition definition) {
    requireRole(rights, definition);
    if (rights.hasAll(true)) {
      return;
    }
    rights.require(ClusterRight.READ_FAMILY, definition.family());
    definition.containerDefinitions().stream()
        .flatMap(container -> references(container).stream())
        .flatMap(DefinitionRights::names)
        .forEach(name -> rights.require(ClusterRight.USE_SECRET, name));
  }

  static void requireRole(Rights rights, TaskDefinition definition) {
    TaskRole.of(definition).ifPresent(role -> rights.require(ClusterRight.USE_ROLE, role));
  }

  private static List<String> references(ContainerDefinition container) {
    List<String> all = new ArrayList<>();
    ApiRequest.orEmpty(container.secrets()).forEach(secret -> all.add(secret.valueFrom()));
    ApiRequest.orEmpty(container.environmentFiles()).forEach(file -> all.add(file.value()));
    if (container.logConfiguration() != null) {
      ApiRequest.orEmpty(container.logConfiguration().secretOptions())
          .forEach(option -> all.add(option.valueFrom()));
    }
    if (container.repositoryCredentials() != null) {
      all.add(container.repositoryCredentials().credentialsParameter());
    }
    return all;
  }

  /** An ARN counts as every name that it can stand for. */
  private static Stream<String> names(String reference) {
    try {
      return SecretReference.parse(reference).names().stream()
          .filter(name -> !name.startsWith("arn:"));
    } catch (IllegalArgumentException malformed) {
      throw EcsException.invalid("A secret is not valid: %s.", malformed.getMessage());
    }
  }
}
