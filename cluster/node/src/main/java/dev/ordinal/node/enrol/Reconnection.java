package dev.ordinal.node.enrol;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.registry.JoinToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Points a worker at servers that it does not know. Its node may run, and follows by itself. */
public record Reconnection(NodeFolder folder) {
  /** With a token, the worker also accepts the authority that the token pins. */
  public void to(List<String> servers, Optional<JoinToken> token)
      throws IOException, InterruptedException {
    NodeSettings settings = folder.settings();
    if (token.isPresent()) {
      trust(servers, token.get());
    }
    try (JoinClient client = new JoinClient(folder)) {
      List<Endpoints> present =
          client
              .servers(servers, settings.name())
              .orElseThrow(() -> EcsException.client("%s", Enrolment.removed(settings)));
      folder.saveServers(Enrolment.preferredFirst(present, settings));
    }
  }

  /** The old authority stays unless the servers know this machine. */
  private void trust(List<String> servers, JoinToken token)
      throws IOException, InterruptedException {
    Path pinned = folder.keys().resolve("pinned.pem");
    PrivateFiles.write(pinned, JoinClient.authority(servers, token));
    try (JoinClient client = new JoinClient(folder, pinned)) {
      PrivateFiles.write(
          folder.authority(), client.credentials(servers, folder.settings().name()).authority());
    } finally {
      Files.deleteIfExists(pinned);
    }
  }
}
