package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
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
  void aNodeProgramCommitsHoldsALockAndSubscribes() throws Exception {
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
    }
  }
}
