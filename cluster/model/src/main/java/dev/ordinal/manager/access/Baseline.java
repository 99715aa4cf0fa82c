package dev.ordinal.manager.access;

import com.google.common.base.Strings;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.LinuxParameters;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskDefinition.Volume;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields by which a definition reaches its host. The list follows the baseline level of
 * Kubernetes' Pod Security Standards, and adds the fields that only Docker has.
 */
final class Baseline {
  private static final Pattern CAPABILITIES =
      Pattern.compile(
          "(?i)(CAP_)?(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE"
              + "|SETFCAP|SETGID|SETPCAP|SETUID|SYS_CHROOT)");

  private static final Pattern SYSCTLS =
      Pattern.compile(
          "kernel\\.shm_rmid_forced|net\\.ipv4\\.(ip_local_port_range|ip_local_reserved_ports"
              + "|ip_unprivileged_port_start|ping_group_range|tcp_syncookies|tcp_fin_timeout"
              + "|tcp_keepalive_(time|intvl|probes))");

  private static final Pattern SECURITY_OPTIONS =
      Pattern.compile("no-new-privileges([:=]true)?|apparmor[:=]docker-default");

  /** The other drivers make the engine open an address or a socket of the host. */
  private static final Pattern LOG_DRIVERS =
      Pattern.compile("awslogs|awsfirelens|json-file|local|none");

  /** The other two raise the priority of a process above that of its neighbours. */
  private static final Pattern ULIMITS = Pattern.compile("(?!rtprio|nice).*");

  private static final Pattern NAMESPACES = Pattern.compile("|task|none|bridge|awsvpc");

  /** A task that stops more slowly keeps its capacity from a guarantee. */
  private static final int STOP_SECONDS_MAX = 300;

  private final SortedSet<String> fields = new TreeSet<>();

  private Baseline() {}

  /**
   * Returns those fields. A gang may ask for the host's network, and gets it where there is no
   * other.
   */
  static List<String> violations(TaskDefinition definition, boolean isGang) {
    Baseline found = new Baseline();
    boolean isOnHost = "host".equals(definition.networkMode());
    if (!isGang || !isOnHost) {
      found.allow("networkMode", Stream.ofNullable(definition.networkMode()), NAMESPACES);
    }
    found.allow("pidMode", Stream.ofNullable(definition.pidMode()), NAMESPACES);
    found.allow("ipcMode", Stream.ofNullable(definition.ipcMode()), NAMESPACES);
    found.addIf(
        "stopTimeout above " + STOP_SECONDS_MAX + " in all",
        Overruns.stopMillis(definition.containerDefinitions()) > STOP_SECONDS_MAX * 1_000L);
    definition.volumes().forEach(found::check);
    definition.containerDefinitions().forEach(container -> found.check(container, isOnHost));
    return List.copyOf(found.fields);
  }

  private void check(Volume volume) {
    addIf(
        "host.sourcePath",
        volume.host() != null && !Strings.isNullOrEmpty(volume.host().sourcePath()));
    Volume.DockerVolume docker = volume.dockerVolumeConfiguration();
    if (docker != null) {
      addIf("driver " + docker.driver(), !docker.driver().equals("local"));
      addIf("driverOpts", docker.driverOpts() != null && !docker.driverOpts().isEmpty());
    }
  }

  private void check(ContainerDefinition container, boolean isOnHost) {
    addIf("privileged", Boolean.TRUE.equals(container.privileged()));
    addIf(
        "hostPort other than 0",
        container.portMappings().stream().anyMatch(port -> isOnHost || port.hostPort() != 0));
    allow("dockerSecurityOptions", each(container.dockerSecurityOptions()), SECURITY_OPTIONS);
    allow(
        "systemControls",
        each(container.systemControls()).map(ContainerDefinition.SystemControl::namespace),
        SYSCTLS);
    allow("ulimits", each(container.ulimits()).map(ContainerDefinition.Ulimit::name), ULIMITS);
    allow(
        "logDriver",
        Optional.ofNullable(container.logConfiguration()).stream()
            .map(ContainerDefinition.LogConfiguration::logDriver),
        LOG_DRIVERS);
    LinuxParameters linux = container.linuxParameters();
    if (linux != null) {
      addIf("devices", each(linux.devices()).findAny().isPresent());
      addIf("maxSwap", linux.maxSwap() != null && linux.maxSwap() > 0);
      allow(
          "capabilities.add",
          Optional.ofNullable(linux.capabilities()).stream().flatMap(all -> each(all.add())),
          CAPABILITIES);
    }
  }

  private void allow(String field, Stream<String> values, Pattern allowed) {
    values.forEach(value -> addIf(field + " " + value, !allowed.matcher(value).matches()));
  }

  private void addIf(String field, boolean reachesHost) {
    if (reachesHost) {
      fields.add(field);
    }
  }

  private static <T> Stream<T> each(@Nullable List<T> list) {
    return list == null ? Stream.empty() : list.stream();
  }
}
