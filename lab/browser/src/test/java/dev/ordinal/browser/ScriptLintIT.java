package dev.ordinal.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lints the console's JavaScript with oxlint, which npm fetches. */
@Tag("browser")
class ScriptLintIT {
  private static final String LINTER = "oxlint@1.97.0";

  @Test
  void theLinterFindsNothing() throws Exception {
    boolean hasNpm =
        Stream.of(System.getenv("PATH").split(":", -1))
            .anyMatch(folder -> Files.isExecutable(Path.of(folder, "npm")));
    Assumptions.assumeTrue(hasNpm || "required".equals(System.getenv("ORDINAL_NODE")), "no npm");

    Process linter =
        new ProcessBuilder(
                "npm",
                "exec",
                "--yes",
                "--ignore-scripts",
                "--prefer-offline",
                "--",
                LINTER,
                "--deny-warnings",
                "--config=tools/console/.oxlintrc.json",
                "tools/console/src/main/resources",
                "cluster/console/src/main/resources")
            .directory(new File("../.."))
            .redirectErrorStream(true)
            .start();
    String findings = new String(linter.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(linter.waitFor()).as(findings).isZero();
  }
}
