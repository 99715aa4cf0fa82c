package dev.ordinal.agent.runtime;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dev.ordinal.agent.network.plan.NameServers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * The settings of this machine's Docker that its API does not show.
 *
 * @param arguments those of its process
 * @param file its configuration
 */
record EngineSettings(List<String> arguments, JsonNode file) {
  static EngineSettings read() {
    String process = text("/run/docker.pid").strip();
    List<String> arguments =
        process.matches("\\d+")
            ? Splitter.on(CharMatcher.anyOf("\0="))
                .splitToList(text("/proc/" + process + "/cmdline"))
            : List.of();
    EngineSettings ofArguments = new EngineSettings(arguments, MissingNode.getInstance());
    String file = ofArguments.all("config-file").findFirst().orElse("/etc/docker/daemon.json");
    try {
      return new EngineSettings(arguments, JsonMapper.shared().readTree(text(file)));
    } catch (JacksonException malformed) {
      return ofArguments;
    }
  }

  /** Returns the values of a setting. */
  Stream<String> all(String name) {
    JsonNode value = file.path(name);
    return Stream.concat(
            IntStream.range(1, arguments.size())
                .filter(index -> arguments.get(index - 1).equals("--" + name))
                .mapToObj(arguments::get),
            (value.isArray() ? value.valueStream() : Stream.of(value))
                .map(each -> each.asString("")))
        .filter(each -> !each.isEmpty());
  }

  /** Returns where the containers of {@code docker run} look up names. */
  NameServers nameServers() {
    return NameServers.of(
        all("dns").toList(),
        all("dns-search").toList(),
        text("/etc/resolv.conf"),
        text("/run/systemd/resolve/resolv.conf"));
  }

  private static String text(String file) {
    try {
      return KernelFile.read(Path.of(file)).text();
    } catch (IOException missing) {
      return "";
    }
  }
}
