package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A long run that has no time: one piece of everything, and a report. */
@Tag("simulation")
class LongRunIT {
  @Test
  void theShortestRunTriesOneOfEachKind(@TempDir Path folder) throws IOException {
    Path report = folder.resolve("report.md");
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said);
    String[] arguments = {
      "--hours", "0.0001", "--threads", "1", "--checkout", "../..", "--report", report.toString()
    };
    assertThat(SimMain.commandLine().setOut(out).setErr(out).execute(arguments))
        .as(said.toString())
        .isZero();
    assertThat(Files.readString(report))
        .contains("| seeds, from 1 on | 1 |", "not seen | 1, 0 |", "violations | 1, 0 |")
        .contains("still done | 1, 9", "1 of 1 were found.", "no time to look for");
  }
}
