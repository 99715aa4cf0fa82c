package dev.ordinal.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LauncherTest {
  @Test
  void aProcessThatIgnoresCtrlCSurvivesItAndKeepsItsArguments() throws Exception {
    Launcher shell = new Launcher(List.of("sh", "-c", "kill -INT $$; echo \"$0\""), List.of());
    Process process = new ProcessBuilder(shell.ignoringCtrlC().command(List.of("a $b"))).start();

    assertThat(process.inputReader().readLine()).isEqualTo("a $b");
    assertThat(process.waitFor()).isZero();
  }
}
