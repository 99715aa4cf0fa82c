package dev.ordinal.manager.agents;

import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.GpuRequirements;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.secrets.SecretReader;
import dev.ordinal.manager.secrets.UnusableSecretException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The settings of a container that can hold secrets. */
record ContainerValues(
    SortedMap<String, String> environment,
    SortedMap<String, String> logOptions,
    PayloadMessage.@Nullable RegistryAuthentication registry) {

  /** The values without any secret, for a container that will not be started. */
  static ContainerValues plain(
      ContainerDefinition container, Task.Overrides.OfContainer overrides) {
    SortedMap<String, String> environment = new TreeMap<>();
    GpuRequirements.share(container)
        .ifPresent(share -> environment.put(GpuRequirements.SHARE_VARIABLE, share));
    for (KeyValuePair each :
        Iterables.concat(container.environment(), orEmpty(overrides.environment()))) {
      environment.put(each.name(), Strings.nullToEmpty(each.value()));
    }
    SortedMap<String, String> logOptions = new TreeMap<>();
    ContainerDefinition.LogConfiguration log = container.logConfiguration();
    if (log != null && log.options() != null) {
      logOptions.putAll(log.options());
    }
    return new ContainerValues(environment, logOptions, null);
  }

  /** The values with secrets. As in ECS, secrets override variables, and those override files. */
  static ContainerValues withSecrets(
      ContainerDefinition container, Task.Overrides.OfContainer overrides, SecretReader secrets)
      throws UnusableSecretException {
    ContainerValues values = plain(container, overrides);
    for (ContainerDefinition.EnvironmentFile file : orEmpty(container.environmentFiles())) {
      secrets
          .variables(file.value())
          .forEach((name, value) -> values.environment.putIfAbsent(name, value));
    }
    for (ContainerDefinition.Secret secret : orEmpty(container.secrets())) {
      values.environment.put(secret.name(), secrets.value(secret.valueFrom()));
    }
    ContainerDefinition.LogConfiguration log = container.logConfiguration();
    for (ContainerDefinition.Secret option : orEmpty(log == null ? null : log.secretOptions())) {
      values.logOptions.put(option.name(), secrets.value(option.valueFrom()));
    }
    return values;
  }

  /** The same with the login at the image's registry, if the container names one. */
  ContainerValues withLogin(ContainerDefinition container, SecretReader secrets)
      throws UnusableSecretException {
    if (container.repositoryCredentials() == null) {
      return this;
    }
    String login = container.repositoryCredentials().credentialsParameter();
    return new ContainerValues(
        environment,
        logOptions,
        new PayloadMessage.RegistryAuthentication(
            secrets.member(login, "username"), secrets.member(login, "password")));
  }

  private static <T> List<T> orEmpty(@Nullable List<T> list) {
    return list == null ? List.of() : list;
  }

  @Override
  public String toString() {
    return "values of " + environment.keySet();
  }
}
