package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.cli.OrdinalMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the demo in a process of its own, with its files in {@code folder}. */
record DemoProcess(Path folder, Processors processors) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  JsonNode result(String... options) throws IOException, InterruptedException {
    ProcessBuilder process = command(options);
    process.command().add("--json");
    return JSON.readTree(run(process));
  }

  ProcessBuilder command(String... options) throws IOException {
    List<String> command = new ArrayList<>(QuickStart.of(OrdinalMain.class, "-Xmx1g").words());
    command.add("demo");
    command.addAll(List.of(options));
    ProcessBuilder process = new ProcessBuilder(command);
    process.environment().put("ORDINAL_LAUNCHER", launcher().toString());
    return process;
  }

  /** What the demo starts its replicas with; stands in for the script at the root. */
  private Path launcher() throws IOException {
    String words = Servers.shellWords(Servers.launcher(processors));
    Path script = folder.resolve("ordinal");
    Files.writeString(script, "#!/bin/sh\nexec %s \"$@\"\n".formatted(words));
    return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }

  /** Standard output of a process that must end with exit code 0. */
  String run(ProcessBuilder process) throws IOException, InterruptedException {
    Path said = folder.resolve("said");
    Path printed = folder.resolve("printed");
    Process running = process.redirectOutput(printed.toFile()).redirectError(said.toFile()).start();
    int code;
    try {
      code = running.waitFor();
    } finally {
      running.destroy();
    }
    String output = Files.readString(printed);
    assertThat(code)
        .as("exit code (%s); it said:%n%s%n%s", processors, output, Files.readString(said))
        .isZero();
    return output;
  }
}
