package dev.ordinal.node.pool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.AgentOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolFilesTest {
  private static final String LEAST =
      "create=./up a=b\ndelete=./down\ncpu=4cores\nmemory=8g\nmax=3\n";

  @TempDir private Path folder;

  private PoolFiles read(String text) throws IOException {
    Files.writeString(folder.resolve("spot.conf"), text);
    return PoolFiles.read(folder, "shop");
  }

  @Test
  void theAgentOfANewMachineOffersWhatTheFileSays() throws IOException {
    PoolFile file = read(LEAST + "# a remark\ngpus = 2\nattribute=rack=a\n").valid().getFirst();

    assertThat(file.create()).isEqualTo("./up a=b");
    assertThat(file.pool().cluster()).isEqualTo("shop");
    assertThat(file.pool().size().words()).isEqualTo("4096 CPU units, 8192 MiB and 2 GPUs");
    assertThat(String.join(" ", file.agentOptions()))
        .isEqualTo(
            "--docker --cpu=4096 --memory=8192 --gpus=all"
                + " --attribute=ordinal.capacity-provider=spot --attribute=rack=a");
    assertThat(AgentOptions.parse(file.agentOptions()).usesDocker()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "min=4 | min is 4 and max is 3",
        "max=5 | 'max' is set twice",
        "size=big | 'size' is no setting",
        "runtime=vm | docker or processes",
        "idle-timeout=5 | a time from 1s to 1d",
        "attribute=a=$(id) | NAME=VALUE without spaces",
        "attribute=ordinal.capacity-provider=x | does not name a provider",
        "cluster= | 'cluster' is missing"
      })
  void aMistakeIsNamedAndDisablesOnlyItsPool(String line, String message) throws IOException {
    Files.writeString(folder.resolve("other.conf"), LEAST);
    PoolFiles files = read(LEAST + line);

    assertThat(files.mistakes()).singleElement().asString().contains("spot.conf", message);
    assertThat(files.valid()).extracting(each -> each.pool().provider()).containsExactly("other");
  }

  @Test
  void aFileFromWindowsIsReadAndASizeWithoutItsUnitIsRefused() throws IOException {
    assertThat(read("\uFEFF" + LEAST.replace("\n", "\r\n"))).isEqualTo(read(LEAST));
    assertThat(read(LEAST.replace("4cores", "4")).mistakes().getFirst()).contains("8cores");
    assertThat(read(LEAST.replace("8g", "8")).mistakes().getFirst()).contains("28g");
  }

  @Test
  void aMisspelledCommandIsExplained() throws Exception {
    assertThat(new ShellCommand("./missing", folder, Map.of(), Duration.ofHours(1)).run().words())
        .contains("not found");
  }

  @Test
  void aCommandGetsItsVariablesAsTextAndReportsItsEnd() throws Exception {
    ShellCommand command =
        new ShellCommand(
            "echo \"$NAME\" >&2; exit 3",
            folder,
            Map.of("NAME", "$(touch x)"),
            Duration.ofHours(1));

    assertThat(command.run()).isEqualTo(new ShellCommand.End(3, "$(touch x)"));
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aCommandThatHangsIsEnded() throws Exception {
    assertThat(
            new ShellCommand("sleep 3600", folder, Map.of(), Duration.ofSeconds(1)).run().words())
        .isEqualTo("did not end in time");
  }
}
