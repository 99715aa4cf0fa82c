package dev.ordinal.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/** No server starts here: each option names a program that is no server. */
class OmittedRowsTest {
  @Test
  void aNamedSystemSaysWhichRowsItLacksAndWhy() {
    StringWriter progress = new StringWriter();
    String command =
        "compare --systems=etcd,valkey --rows=put,txn,single-1 --etcd=/bin/true --valkey=/bin/true";

    BenchMain.commandLine().setErr(new PrintWriter(progress)).execute(command.split(" ", -1));

    assertThat(progress.toString())
        .contains(
            "valkey is not measured in put, txn: its adapter has only the rows of placements",
            "valkey is not measured: /bin/true is another program")
        .doesNotContain("etcd is not measured in");
  }
}
