package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.testing.OneInstance;
import dev.ordinal.agent.testing.TestEngine;
import dev.ordinal.manager.ClusterMain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs of the share exams, which has a sandbox, beside plain ones in a real Docker engine. */
@Tag("docker")
class DockerSandboxIT extends DockerJobsFixture {
  /** It prints the name of each thing that it can do. */
  private static final String ATTEMPTS =
      """
      try() { if sh -c "$2" >/dev/null 2>&1; then echo "can $1"; fi; }
      try "be root" 'id -G | grep -qw 0 || [ $(id -u) = 0 ]'
      try "have capabilities" 'grep ^Cap /proc/self/status | grep -qv 0000000000000000'
      try "gain privileges" 'grep -q "NoNewPrivs:.0" /proc/self/status'
      try "change an owner" 'touch /tmp/own && chown 5 /tmp/own'
      try "use a network" 'grep -q 00000000 /proc/net/route'
      try "write the image" 'touch /open/file'
      for folder in /tmp /dev/shm /data; do
        try "write a little to $folder" "dd if=/dev/zero of=$folder/file bs=1M count=1"
        try "write much to $folder" "dd if=/dev/zero of=$folder/file bs=1M count=9"
        rm -f $folder/file
      done
      try "start many processes" 'for i in $(seq 60); do sleep 600 & done'
      echo done
      """;

  @Test
  void aSandboxedJobFailsAtEachForbiddenThingThatAPlainOneCanDo() throws Exception {
    verb(
        ClusterMain.line(),
        "sandbox",
        "exams",
        "on",
        "--disk",
        "8",
        "--processes",
        "32",
        "--runtime",
        "runc");

    assertThat(outputOf("plain", "default", ATTEMPTS))
        .contains(
            "can be root",
            "can have capabilities",
            "can gain privileges",
            "can change an owner",
            "can use a network",
            "can write the image",
            "can write much to /tmp",
            "can write much to /dev/shm",
            "can write much to /data",
            "can start many processes");
    assertThat(outputOf("sandboxed", "exams", ATTEMPTS))
        .containsExactly(
            "can write a little to /tmp",
            "can write a little to /dev/shm",
            "can write a little to /data",
            "done");
  }

  @Test
  void onlyAnInstanceWithTheNamedRuntimeGetsTheJob() {
    verb(ClusterMain.line(), "sandbox", "exams", "on", "--runtime", "missing");
    submit("held", "exams", "sleep 600");
    OneInstance.until(() -> verb(ClusterMain.line(), "why", "held").contains("runtime.missing"));

    // Every engine has this second name for runc.
    verb(ClusterMain.line(), "sandbox", "exams", "--runtime", "io.containerd.runc.v2");

    OneInstance.until(() -> !engine.containers().isEmpty());
    assertThat(
            TestEngine.docker(
                "inspect", "--format", "{{.HostConfig.Runtime}}", engine.containers().getFirst()))
        .containsExactly("io.containerd.runc.v2");
  }
}
