package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client that docs/develop/clients.md describes. */
@Tag("manual")
class NodeExampleIT {
  /** Loses the reply to a commit, and the session with it. */
  private static final String LOST_REPLY =
      """
      import {Client} from './client.mjs';
      const client = new Client(process.argv[2], process.argv.slice(3));
      await client.connect();
      const put = key => client
        .commit({groups: [{alternatives: [{operations: [{key, put: {}, blind: true}]}]}]})
        .catch(error => console.log(`'${key}': ${error.constructor.name}`));
      await put(Buffer.from(''));
      client.attempt = async transaction => {
        delete client.attempt;
        await client.attempt(transaction);
        await client.ask('store', 'closeSession', {session: client.session});
      };
      await put(Buffer.from('lost'));
      process.exit();
      """;

  @TempDir private Path folder;

  @Test
  void aNodeProgramCommitsHoldsALockSubscribesAndPlaces() throws Exception {
    Program.require("npm", "ORDINAL_NODE");
    Path example = Page.PROJECT.resolve("examples").resolve("node");
    for (String file : List.of("package.json", "client.mjs", "main.mjs")) {
      Files.copy(example.resolve(file), folder.resolve(file));
    }
    Program.installNodeModules(folder);
    LocalCluster.Layout layout = LocalCluster.Layout.onFreePorts(folder.resolve("data"), 1);
    try (LocalCluster cluster = LocalCluster.start(Ordinal.launcher(), layout, false)) {
      String protos = Page.PROJECT.resolve("proto/src/main/protobuf").toString();
      String address = cluster.addresses().getFirst();
      assertThat(Program.run(0, Program.of(folder, "node", "main.mjs", protos, address)))
          .containsPattern("holds the printer, token \\d+")
          .containsPattern("order ID \\d+: greeting is hello from Node");
      Files.writeString(folder.resolve("lost.mjs"), LOST_REPLY);
      assertThat(Program.run(0, Program.of(folder, "node", "lost.mjs", protos, address)))
          .contains("'': Error", "'lost': OutcomeUnknown");
      placeWithTheManualsProgram(protos, address);
    }
  }

  private void placeWithTheManualsProgram(String protos, String address) throws Exception {
    Page.Block program =
        Page.read(Page.PROJECT.resolve("docs/develop/clients.md")).blocks().stream()
            .filter(block -> block.language().equals("js"))
            .findFirst()
            .orElseThrow();
    Files.writeString(folder.resolve("place.mjs"), program.text());
    try (OrdinalClient client = OrdinalClient.connect(List.of(address))) {
      Transaction machine =
          Transaction.blind().createPool(Key.of("node/n1"), Amounts.of("cpu", 8)).build();
      client.commit(machine).orThrow();
      assertThat(Program.run(0, Program.of(folder, "node", "place.mjs", protos, address, "task/a")))
          .contains("task/a runs on node/n1");
      Process second = Program.of(folder, "node", "place.mjs", protos, address, "task/b").start();
      try (BufferedReader said = second.inputReader()) {
        assertThat(said.readLine()).isEqualTo("task/b waits");
        client.commit(Transaction.blind().delete(Key.of("task/a")).build()).orThrow();
        assertThat(said.lines()).containsExactly("task/b runs on node/n1");
      } finally {
        second.destroyForcibly();
      }
    }
  }
}
