package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.gpu.SmiAnswer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NvidiaSmiTest {
  @TempDir private Path folder;

  private SmiAnswer answerOf(String script, Duration limit) throws Exception {
    Path program = Files.writeString(folder.resolve("nvidia-smi"), "#!/bin/sh\n" + script);
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return new NvidiaSmi(folder.toString(), limit).run(List.of("-L"));
  }

  @Test
  void anAnswerHasItsExitCodeAndMayExceedAPipe() throws Exception {
    SmiAnswer answer = answerOf("seq 50000; echo $1 >&2; exit 15", Duration.ofMinutes(1));
    assertThat(answer.code()).isEqualTo(15);
    assertThat(answer.text()).endsWith("50000\n-L\n");
  }

  @Test
  void aHangIsNotTakenForAMissingProgram() throws Exception {
    assertThat(new NvidiaSmi(folder.toString(), Duration.ZERO).run(List.of()))
        .isEqualTo(SmiAnswer.NOT_INSTALLED);
    assertThat(answerOf("exec sleep 600", Duration.ZERO)).isEqualTo(SmiAnswer.SILENT);
  }
}
