package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentMainTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"--cpu=512, add '--docker' for containers", "--docker;--processes, not both"})
  void itMustBeToldHowItRunsTasks(String options, String told) {
    StringWriter errors = new StringWriter();
    String[] words = (options + ";--data=" + folder.resolve("data")).split(";", -1);

    assertThat(AgentMain.line().setErr(new PrintWriter(errors, true)).execute(words)).isEqualTo(2);
    assertThat(errors.toString()).contains(told, "--processes");
    assertThat(folder).isEmptyDirectory();
  }

  private Path dataFrom(String current) throws IOException {
    return DefaultFolder.find(folder.resolve("home"), folder.resolve(current));
  }

  private Path leaveInstanceIn(String current) throws IOException {
    Path data = Files.createDirectories(folder.resolve(current).resolve(".ordinal/agent"));
    Files.writeString(data.resolve("instance"), current);
    return data;
  }

  @Test
  void itsDataIsTheSameFromEveryFolder() throws IOException {
    Path data = leaveInstanceIn("home");

    assertThat(dataFrom("home")).isEqualTo(data);
    assertThat(dataFrom("other")).isEqualTo(data);
  }

  @Test
  void anInstanceInTheFormerPlaceKeepsItsPathAndIsThenFoundFromEveryFolder() throws IOException {
    Path former = leaveInstanceIn("old");

    assertThat(dataFrom("old")).isEqualTo(former);
    assertThat(dataFrom("other")).isEqualTo(former);
    assertThat(dataFrom("home")).isEqualTo(former);
    assertThat(dataFrom("old")).isEqualTo(former);
  }

  @Test
  void twoFormerAgentsOfOneMachineKeepTheirOwnInstances() throws IOException {
    Path one = leaveInstanceIn("one");
    Path two = leaveInstanceIn("two");

    assertThat(dataFrom("one")).isEqualTo(one);
    assertThat(dataFrom("two")).isEqualTo(two);
  }
}
