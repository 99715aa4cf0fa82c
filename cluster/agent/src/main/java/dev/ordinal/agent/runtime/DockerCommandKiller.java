package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Kills a command in a Docker container, for which the engine has no call. A variable marks the
 * command and its descendants. An agent that can see the container's processes kills them itself;
 * any other needs {@code sh} and {@code grep} in the container.
 *
 * @param container its ID
 * @param session the value of the variable; empty: any
 */
record DockerCommandKiller(Engine engine, String container, String session) {
  private static final Logger LOG = LoggerFactory.getLogger(DockerCommandKiller.class);
  private static final int ROUNDS_MAX = 100;
  private static final String SCRIPT =
      """
      for round in 1 2 3; do
        for file in $(grep -ls "$1" /proc/[0-9]*/environ); do
          process=${file%/environ}
          kill -9 "${process#/proc/}" 2>/dev/null
        done
      done
      exit 0
      """;

  /** Kills the commands that an earlier agent has left in a container. */
  static void killAll(Engine engine, String container) throws InterruptedException {
    new DockerCommandKiller(engine, container, "").kill(0);
  }

  /** {@code NAME=VALUE}. It names the container, as containers can share their processes. */
  String variable() {
    return "ORDINAL_EXEC_SESSION=" + container + "/" + session;
  }

  /**
   * @param main the command's process on the engine's machine; 0: it has ended
   */
  void kill(long main) throws InterruptedException {
    long first =
        engine
            .inspectRunning("/containers/" + container + "/json")
            .map(described -> described.at("/State/Pid").asLong(0))
            .orElse(0L);
    if (first == 0) {
      return;
    }
    if (canSeeAllOf(first)) {
      killFromHost(main);
    } else {
      killFromInside();
    }
  }

  private boolean canSeeAllOf(long process) {
    // Only root can read the first process of the machine.
    return read(process, "cgroup").contains(container)
        && Files.isReadable(Path.of("/proc/1/environ"));
  }

  private void killFromHost(long main) {
    Set<ProcessHandle> killed = new HashSet<>();
    for (int round = 0; round < ROUNDS_MAX; round++) {
      List<ProcessHandle> found =
          ProcessHandle.allProcesses()
              .filter(each -> read(each.pid(), "cgroup").contains(container))
              .filter(
                  each -> each.pid() == main || read(each.pid(), "environ").contains(variable()))
              .flatMap(each -> Stream.concat(Stream.of(each), each.descendants()))
              .toList();
      if (!killed.addAll(found)) {
        return;
      }
      found.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Empty: the process has ended, or is hidden. */
  private static String read(long process, String file) {
    try {
      return Files.readString(Path.of("/proc/" + process, file), StandardCharsets.ISO_8859_1);
    } catch (IOException gone) {
      return "";
    }
  }

  void killFromInside() throws InterruptedException {
    ObjectNode exec = JsonMapper.shared().createObjectNode();
    exec.putArray("Cmd").add("sh").add("-c").add(SCRIPT).add("sh").add(variable());
    try {
      String id = engine.post("/containers/" + container + "/exec", exec).path("Id").asString();
      JsonNode _ = engine.post("/exec/" + id + "/start", exec.objectNode().put("Detach", true));
    } catch (Engine.Refused refused) {
      LOG.atWarn()
          .addKeyValue("container", container)
          .addKeyValue("cause", refused.getMessage())
          .log("a command may outlive its caller; run the agent as root on the engine's machine");
    }
  }
}
