package dev.ordinal.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormatToolTest {
  @Test
  void itFormatsADirectoryOnceAndWritesToItsCaller(@TempDir Path folder) {
    ToolProvider tool = ToolProvider.findFirst("ordinal-format").orElseThrow();
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    String[] words = {
      "--dir=" + folder.resolve("data"),
      "--node=1",
      "--cluster=6f1c0a52-9d3e-4a7b-8f21-5f0c9b7e1d44",
      "--members=1=127.0.0.1:7101/127.0.0.1:7001"
    };

    assertThat(tool.run(out, out, words)).isZero();
    assertThat(said.toString()).startsWith("formatted ");
    assertThat(tool.run(out, out, words)).isNotZero();
    assertThat(said.toString().lines()).hasSizeGreaterThan(1);
  }
}
