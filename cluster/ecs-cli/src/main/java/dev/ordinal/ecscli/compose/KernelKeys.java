package dev.ordinal.ecscli.compose;

import com.google.common.base.Splitter;
import dev.ordinal.manager.model.ContainerDefinition.SystemControl;
import dev.ordinal.manager.model.ContainerDefinition.Ulimit;
import dev.ordinal.manager.model.LinuxParameters;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Reads the privileges and kernel settings of a container.
 *
 * @param linux the container's {@code linuxParameters}
 */
record KernelKeys(Section service, Section parameters, Fields container, Fields linux) {
  void read() {
    container.set("privileged", service.get("privileged", Forms::flag));
    container.set("readonlyRootFilesystem", service.get("read_only", Forms::flag));
    container.set("dockerSecurityOptions", service.list("security_opt"));
    container.set("ulimits", service.get("ulimits", KernelKeys::ulimits));
    container.set("systemControls", service.get("sysctls", KernelKeys::sysctls));
    linux.set("initProcessEnabled", service.get("init", Forms::flag));
    linux.set("initProcessEnabled", parameters.get("init_process_enabled", Forms::flag));
    linux.set(
        "devices",
        service.get("devices", all -> Forms.items(all).stream().map(KernelKeys::device).toList()));
    Fields capabilities = new Fields();
    capabilities.set("add", service.list("cap_add"));
    capabilities.set("drop", service.list("cap_drop"));
    linux.set("capabilities", capabilities);
  }

  private static List<Ulimit> ulimits(JsonNode limits) {
    return Forms.map(limits)
        .propertyStream()
        .map(each -> {
          JsonNode limit = each.getValue();
          return new Ulimit(
              each.getKey(),
              Amounts.integer(limit.isObject() ? limit.path("soft") : limit),
              Amounts.integer(limit.isObject() ? limit.path("hard") : limit));
        })
        .toList();
  }

  private static List<SystemControl> sysctls(JsonNode values) {
    return Forms.texts(values).entrySet().stream()
        .map(each -> new SystemControl(each.getKey(), each.getValue()))
        .toList();
  }

  /** Reads {@code HOST[:CONTAINER[:rwm]]}, or a map with these. */
  private static LinuxParameters.Device device(JsonNode given) {
    List<String> parts =
        given.isObject()
            ? List.of(
                Forms.text(given.path("source")),
                Forms.text(given.has("target") ? given.path("target") : given.path("source")),
                given.optional("permissions").map(Forms::text).orElse("rwm"))
            : Splitter.on(':').splitToList(Forms.text(given));
    String letters = parts.size() > 2 ? parts.get(2) : "rwm";
    if (parts.size() > 3 || !parts.getFirst().startsWith("/") || !letters.matches("[rwm]+")) {
      throw Forms.expected("/HOST[:/CONTAINER[:rwm]]", given);
    }
    return new LinuxParameters.Device(
        parts.getFirst(),
        parts.get(parts.size() > 1 ? 1 : 0),
        Stream.of("read", "write", "mknod")
            .filter(permission -> letters.indexOf(permission.charAt(0)) >= 0)
            .toList());
  }
}
