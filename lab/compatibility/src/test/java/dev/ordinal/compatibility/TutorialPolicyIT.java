package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.Ports;
import dev.ordinal.testbed.ChildProcesses;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import dev.ordinal.testbed.RunningVerb;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Python tutorial's policy runs as it is written, beside the shipped one in a full cluster. */
@Tag("manual")
@Tag("heavy")
class TutorialPolicyIT {
  /** Each small task runs until its file appears. The large job needs the capacity of two. */
  private static final String USER =
      """
      ./ordinal batch queue --patience 1
      ./ordinal batch submit stream --image any --cpu 1024 --memory 16 --count 100 --array -- \\
        sh -c 'echo small >>"$0/starts"; until rm "$0/end$ORDINAL_TASK"; do sleep 1; done' "$PWD"
      until [ "$(grep -sc small starts)" = 2 ]; do sleep 1; done
      ./ordinal batch submit urgent --image any --cpu 2048 --memory 16 --precedence 900 \\
        --scheduler shortest -- sh -c 'echo urgent >>"$0/starts"' "$PWD"
      until ./ordinal batch explain urgent | grep 'has reserved room'; do sleep 1; done
      touch end0
      until ./ordinal batch list | grep ' 1/100 '; do sleep 1; done
      touch end1
      ./ordinal batch wait urgent
      until [ "$(grep -c small starts)" = 4 ]; do sleep 1; done
      """;

  @TempDir private Path folder;

  @Test
  void itsLargeJobPassesAStreamOfLowerOnes() throws Exception {
    Python.requireDebian();
    Files.writeString(
        folder.resolve("shortest.py"),
        Page.read(Page.PROJECT.resolve("docs/start/python-scheduler.md")).blocks().stream()
            .map(Page.Block::text)
            .filter(text -> text.contains("ordinal.scheduler"))
            .findFirst()
            .orElseThrow());
    Ordinal.linkInto(folder);
    int store = LocalCluster.Layout.reserve(3);
    List<Integer> ports = Ports.free(2);
    Map<String, String> variables = new HashMap<>(Ordinal.variables());
    variables.put("ORDINAL_ADDRESSES", "127.0.0.1:" + store);
    variables.put("AWS_ENDPOINT_URL", "http://127.0.0.1:" + ports.getFirst());
    ProcessBuilder scheduler = Python.of(folder, Python.DEBIAN, "shortest.py");
    ProcessBuilder user = Program.of(folder, "timeout", "600", "sh", "-ec", USER);
    List.of(scheduler, user).forEach(each -> each.environment().putAll(variables));

    try (RunningVerb cloud =
            new RunningVerb(
                folder.resolve("cloud.log"),
                "cloud",
                "up",
                "--agents=1",
                "--instance-cpu=2048",
                "--data=" + folder.resolve("data"),
                "--store-port=" + store,
                "--port=" + ports.getFirst(),
                "--blox-port=" + ports.getLast(),
                "--console-port=0");
        ChildProcesses children = new ChildProcesses(folder)) {
      cloud.urlAfter("console:");
      children.start("shortest", scheduler);
      Program.run(0, user);
    }

    assertThat(Files.readAllLines(folder.resolve("starts")))
        .containsExactly("small", "small", "urgent", "small", "small");
  }
}
