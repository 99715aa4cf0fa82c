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
    StringWriter said = new StringWriter();
    int code =
        OrdinalMain.commandLine()
            .setErr(new PrintWriter(said, true))
            .execute("up", "--data", data.toString());
    assertThat(said.toString()).contains("has no node-2; give --replicas 1");
    assertThat(code).isEqualTo(ExitCode.USAGE.code());
  }
}
