package dev.ordinal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpVerbTest {
  @Test
  void addressesThatVerbsDoNotLookAtByThemselvesAreSaid() {
    assertThat(UpVerb.firstSteps(List.of("127.0.0.1:9001", "127.0.0.1:9002"), null))
        .contains("export ORDINAL_ADDRESSES=127.0.0.1:9001,127.0.0.1:9002");
    assertThat(UpVerb.firstSteps(List.of("127.0.0.1:7411"), null)).doesNotContain("export");
  }

  @Test
  void theCertificateThatVerbsNeedIsSaidAsAShellReadsIt() {
    List<String> addresses = List.of("127.0.0.1:7411");
    assertThat(UpVerb.firstSteps(addresses, Path.of("/data/certs")))
        .contains("  export ORDINAL_TLS_CERT=/data/certs/127.0.0.1.pem" + System.lineSeparator());
    assertThat(UpVerb.firstSteps(addresses, Path.of("/Ann's $data/certs")))
        .contains("export ORDINAL_TLS_CERT='/Ann'\\''s $data/certs/127.0.0.1.pem'");
  }

  @Test
  void aPortThatCannotExistLeavesNoFolder(@TempDir Path folder) {
    Path data = folder.resolve("up");
    assertThat(
            OrdinalMain.commandLine().execute("up", "--port", "83210", "--data", data.toString()))
        .isEqualTo(ExitCode.USAGE.code());
    assertThat(data).doesNotExist();
  }

  @Test
  void aPortInUseLeavesNoFolder(@TempDir Path folder) throws IOException {
    Path data = folder.resolve("up");
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = "--port=" + taken.getLocalPort();
      assertThat(OrdinalMain.commandLine().execute("up", port, "--data", data.toString()))
          .isEqualTo(ExitCode.USAGE.code());
    }
    assertThat(data).doesNotExist();
  }

  @Test
  void aFolderWithFewerReplicasNamesTheOption(@TempDir Path data) throws IOException {
    Files.createDirectory(data.resolve("node-1"));
    assertThat(refusal("up", "--data=" + data)).contains("has no node-2; give --replicas 1");
  }

  @Test
  void aMinorityOfTheFoldersReplicasIsRefused(@TempDir Path data) throws IOException {
    for (String node : List.of("node-1", "node-2", "node-3")) {
      Files.createDirectory(data.resolve(node));
    }
    assertThat(refusal("up", "--replicas=1", "--data=" + data))
        .contains("holds 3 replicas", "give --replicas 3");
  }

  @Test
  void aStoreThatWasFormattedForAnotherPortNamesThatPort(@TempDir Path data) {
    List<String> format =
        List.of(
            "--dir=" + data.resolve("node-1"),
            "--node=1",
            "--cluster=" + UUID.randomUUID(),
            "--members=1=127.0.0.1:9101/127.0.0.1:9001");
    PrintWriter ignored = new PrintWriter(new StringWriter());
    ToolProvider tool = ToolProvider.findFirst("ordinal-format").orElseThrow();
    assertThat(tool.run(ignored, ignored, format.toArray(String[]::new))).isZero();

    assertThat(refusal("up", "--replicas=1", "--port=900", "--data=" + data))
        .contains("cannot move to port 900; give --port 9001");
  }

  private static String refusal(String... arguments) {
    StringWriter said = new StringWriter();
    assertThat(OrdinalMain.commandLine().setErr(new PrintWriter(said, true)).execute(arguments))
        .isEqualTo(ExitCode.USAGE.code());
    return said.toString();
  }
}
