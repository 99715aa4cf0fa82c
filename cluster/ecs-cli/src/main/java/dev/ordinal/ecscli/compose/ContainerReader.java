package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.HostEntry;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.ContainerDefinition.LogConfiguration;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.model.ContainerDefinition.Ulimit;
import dev.ordinal.manager.model.ContainerDefinition.VolumeFrom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads one service of a Compose file, key by key. */
final class ContainerReader {
  private static final JsonMapper MAPPER = Times.SECONDS.mapper();

  /** The default memory of a container in MiB, as in ecs-cli. */
  private static final int MEMORY_MIB = 512;

  private static final int CPU_OF_A_CORE = 1_024;
  private static final Pattern PORT =
      Pattern.compile(
          "(?:(?:[\\d.]+:)?(?<host>\\d*):)?(?<container>\\d+)(?:/(?<protocol>tcp|udp))?");

  private static final Pattern QUOTED = Pattern.compile("\\s*([\"'])(.*?)\\1\\s*(?:#.*)?");

  private final String service;
  private final ComposeContext around;
  private final Volumes volumes;
  private final List<String> unused;

  /** The fields of the container definition, by their ECS names. */
  private final SortedMap<String, Object> container = new TreeMap<>();

  /**
   * @param unused gets the ignored keys
   */
  ContainerReader(String service, ComposeContext around, Volumes volumes, List<String> unused) {
    this.service = service;
    this.around = around;
    this.volumes = volumes;
    this.unused = unused;
  }

  ContainerDefinition read(JsonNode given) {
    container.put("name", service);
    container.put("environment", environment(given));
    for (Map.Entry<String, JsonNode> each : given.properties()) {
      try {
        take(each.getKey(), each.getValue());
      } catch (IllegalArgumentException | JacksonException wrong) {
        throw new IllegalArgumentException(
            "%s of service %s: %s".formatted(each.getKey(), service, wrong.getMessage()), wrong);
      }
    }
    if (!container.containsKey("image")) {
      throw new IllegalArgumentException(
          "service %s needs an image; building images is not supported".formatted(service));
    }
    if (!container.containsKey("memory") && !container.containsKey("memoryReservation")) {
      container.put("memory", MEMORY_MIB);
    }
    return MAPPER.convertValue(container, ContainerDefinition.class);
  }

  private void take(String key, JsonNode value) {
    switch (key) {
      case "image", "hostname", "user" -> container.put(key, Forms.text(value));
      case "working_dir" -> container.put("workingDirectory", Forms.text(value));
      case "command" -> container.put(key, Forms.words(value));
      case "entrypoint" -> container.put("entryPoint", Forms.words(value));
      case "privileged" -> container.put(key, value.asBoolean());
      case "read_only" -> container.put("readonlyRootFilesystem", value.asBoolean());
      case "cpu_shares" -> container.put("cpu", value.asInt());
      case "mem_limit" -> container.put("memory", Forms.mib(value));
      case "mem_reservation" -> container.put("memoryReservation", Forms.mib(value));
      case "links" -> container.put(key, Forms.list(value));
      case "dns" -> container.put("dnsServers", Forms.list(value));
      case "dns_search" -> container.put("dnsSearchDomains", Forms.list(value));
      case "security_opt" -> container.put("dockerSecurityOptions", Forms.list(value));
      case "labels" -> container.put("dockerLabels", texts(value));
      case "ports" ->
          container.put(
              "portMappings", Forms.items(value).stream().map(ContainerReader::port).toList());
      case "volumes" ->
          container.put("mountPoints", Forms.items(value).stream().map(volumes::mount).toList());
      case "volumes_from" ->
          container.put(
              "volumesFrom", Forms.list(value).stream().map(ContainerReader::from).toList());
      case "ulimits" -> container.put(key, ulimits(value));
      case "extra_hosts" -> container.put("extraHosts", hosts(value));
      case "logging" ->
          container.put(
              "logConfiguration",
              new LogConfiguration(Forms.text(value.path("driver")), texts(value.path("options"))));
      case "deploy" -> deploy(value);
      case "environment", "env_file" -> {} // Already read.
      default -> unused.add(key + " of " + service);
    }
  }

  /** The service's own variables override those of its files; later files override earlier ones. */
  private List<KeyValuePair> environment(JsonNode given) {
    Map<String, Optional<String>> variables = new LinkedHashMap<>();
    for (String file : Forms.list(given.path("env_file"))) {
      List<String> lines =
          around.lines().apply(around.resolve(file)).stream()
              .filter(line -> !line.isBlank() && !line.startsWith("#"))
              .toList();
      Forms.pairs(lines, '=')
          .forEach((name, value) -> variables.put(name, value.map(ContainerReader::unquoted)));
    }
    variables.putAll(Forms.pairs(given.path("environment"), '='));
    List<KeyValuePair> environment = new ArrayList<>();
    variables.forEach((name, value) ->
        value
            .or(() -> Optional.ofNullable(around.variables().get(name)))
            .ifPresent(known -> environment.add(new KeyValuePair(name, known))));
    return environment;
  }

  /** In a file of variables, quotes and a comment are not part of the value. */
  private static String unquoted(String value) {
    Matcher quoted = QUOTED.matcher(value);
    return quoted.matches() ? quoted.group(2) : value.replaceFirst("\\s+#.*", "").strip();
  }

  private static SortedMap<String, String> texts(JsonNode value) {
    SortedMap<String, String> texts = new TreeMap<>();
    Forms.pairs(value, '=').forEach((key, text) -> texts.put(key, text.orElse("")));
    return texts;
  }

  /** {@code [[ADDRESS:]HOST:]CONTAINER[/udp]}, or a map with these. */
  private static PortMapping port(JsonNode port) {
    if (port.isObject()) {
      return new PortMapping(
          port.path("target").asInt(),
          port.path("published").asInt(0),
          port.path("protocol").asString("tcp"));
    }
    Matcher parts = PORT.matcher(Forms.text(port));
    if (!parts.matches()) {
      throw new IllegalArgumentException("a port is [HOST:]CONTAINER[/udp], not " + port);
    }
    String host = parts.group("host");
    return new PortMapping(
        Integer.parseInt(parts.group("container")),
        host == null || host.isEmpty() ? 0 : Integer.parseInt(host),
        parts.group("protocol"));
  }

  private static VolumeFrom from(String text) {
    boolean readOnly = text.endsWith(":ro");
    return new VolumeFrom(text.replaceFirst(":r[ow]$", ""), readOnly);
  }

  private static List<Ulimit> ulimits(JsonNode value) {
    if (!value.isObject() && !value.isNull()) {
      throw new IllegalArgumentException("must name each limit, as in nofile: 1024, not " + value);
    }
    return value.properties().stream()
        .map(each -> {
          JsonNode limit = each.getValue();
          return limit.isObject()
              ? new Ulimit(each.getKey(), limit.path("soft").asInt(), limit.path("hard").asInt())
              : new Ulimit(each.getKey(), limit.asInt(), limit.asInt());
        })
        .toList();
  }

  private static List<HostEntry> hosts(JsonNode value) {
    return Forms.pairs(value, ':').entrySet().stream()
        .map(each -> new HostEntry(each.getKey(), each.getValue().orElse("")))
        .toList();
  }

  /** Reads only the resources. The number of tasks is set with {@code scale}. */
  private void deploy(JsonNode value) {
    for (String key : value.propertyNames()) {
      if (!key.equals("resources")) {
        unused.add("deploy.%s of %s".formatted(key, service));
      }
    }
    JsonNode limits = value.at("/resources/limits");
    JsonNode reservations = value.at("/resources/reservations");
    limits.optional("memory").ifPresent(most -> container.put("memory", Forms.mib(most)));
    reservations
        .optional("memory")
        .ifPresent(kept -> container.put("memoryReservation", Forms.mib(kept)));
    reservations
        .optional("cpus")
        .or(() -> limits.optional("cpus"))
        .ifPresent(cores ->
            container.put("cpu", (int) (Double.parseDouble(Forms.text(cores)) * CPU_OF_A_CORE)));
  }
}
