package dev.ordinal.manager.channel;

import dev.ordinal.manager.program.Signer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Opens channels to cluster managers. Any manager serves any task.
 *
 * @param managers tried in this order
 * @param signer empty: requests are not signed
 */
public record ManagerChannels(HttpClient http, List<URI> managers, Optional<Signer> signer) {
  public ManagerChannels {
    managers = List.copyOf(managers);
  }

  /**
   * Opens a channel. A refusal of the request arrives as the channel's failure.
   *
   * @param body is sent as JSON
   * @throws ChannelException if no manager answers, or the caller is not admitted
   */
  public MessageChannel open(String kind, Object body)
      throws ChannelException, InterruptedException {
    byte[] request = ChannelRequest.of(kind, body).toBytes();
    String path = ChannelRequest.path(request);
    List<String> failures = new ArrayList<>();
    for (URI manager : managers) {
      URI uri = manager.resolve(path);
      WebSocket.Builder socket = http.newWebSocketBuilder();
      signer.ifPresent(known -> known.sign(uri, socket::header));
      try {
        return ChannelSocket.open(socket, uri, request);
      } catch (ChannelException refused) {
        throw refused;
      } catch (IOException unanswered) {
        failures.add(unanswered.getMessage());
      }
    }
    throw new ChannelException(String.join("; ", failures));
  }
}
