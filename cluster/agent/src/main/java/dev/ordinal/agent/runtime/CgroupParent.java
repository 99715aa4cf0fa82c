package dev.ordinal.agent.runtime;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Docker's setting {@code cgroup-parent}, which may be empty.
 *
 * @param resolved the path from the root that it means with the driver cgroupfs
 */
record CgroupParent(String configured, String resolved) {
  private static final Pattern OWN_IN_V1 = Pattern.compile("(?m)^\\d+:memory:(.*)$");
  private static final Pattern PARENT_IN_V2 = Pattern.compile("(?m)^0::(.*)/");

  /**
   * Resolves a relative path as runc does, which runs in the cgroup of containerd: below that
   * cgroup in v1, and beside it in v2.
   *
   * @param machine the root of the file system
   */
  static CgroupParent of(EngineSettings settings, Path machine) {
    String configured = settings.all("cgroup-parent").findFirst().orElse("");
    if (configured.isEmpty() || configured.startsWith("/")) {
      return new CgroupParent(configured, configured);
    }
    String address = settings.all("containerd").findFirst().orElse(Containerd.USUAL_ADDRESS);
    // A containerd that Docker has started shares Docker's cgroup.
    Path process =
        Containerd.process(address, machine)
            .orElseGet(() ->
                machine.resolve(
                    "proc", Containerd.read(machine.resolve("run/docker.pid")).strip()));
    String cgroups = Containerd.read(process.resolve("cgroup"));
    String base = find(OWN_IN_V1, cgroups).or(() -> find(PARENT_IN_V2, cgroups)).orElse("");
    return new CgroupParent(configured, Path.of("/", base, configured).normalize().toString());
  }

  private static Optional<String> find(Pattern path, String cgroups) {
    return path.matcher(cgroups).results().map(found -> found.group(1)).findFirst();
  }
}
