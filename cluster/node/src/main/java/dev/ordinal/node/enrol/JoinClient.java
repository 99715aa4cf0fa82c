package dev.ordinal.node.enrol;

import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.backup.LogEnd;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.PrivateFiles;
import dev.ordinal.node.registry.JoinToken;
import dev.ordinal.node.registry.MachineIdentity;
import dev.ordinal.node.registry.Machines;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.json.JsonMapper;

/** Calls the join ports of servers. A failure is an {@link EcsException}. */
public final class JoinClient implements AutoCloseable {
  private static final Duration CONNECT_PATIENCE = Duration.ofSeconds(3);
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The first handshake of a JVM can outlast {@link #CONNECT_PATIENCE} on a busy machine. */
  private static final int ROUNDS_MAX = 4;

  private static final int ANSWER_BYTES_MAX = 1 << 20;
  private static final int OK = 200;

  /** A server of an older release answers so to a newer call. The next one may know it. */
  private static final int NOT_FOUND = 404;

  private static final int SERVER_ERROR = 500;

  private final NodeFolder folder;
  private final HttpClient http;
  private volatile String answeredLast = "";

  /** It trusts only the authority in {@code folder}. */
  public JoinClient(NodeFolder folder) {
    this(folder, folder.authority());
  }

  JoinClient(NodeFolder folder, Path authority) {
    this.folder = folder;
    this.http = trusting(authority);
  }

  static HttpClient trusting(Path authority) {
    return builder()
        .sslContext(new TlsCredentials(new TlsSettings(null, null, authority)).context())
        .build();
  }

  private static HttpClient.Builder builder() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(CONNECT_PATIENCE);
  }

  /** Fetches the authority that {@code token} pins. It sends nothing of the token. */
  static String authority(List<String> servers, JoinToken token) throws InterruptedException {
    return firstAnswer(servers, server -> authority(server, token));
  }

  private static String authority(String server, JoinToken token)
      throws IOException, InterruptedException {
    try (HttpClient plain = builder().build()) {
      String text =
          send(plain, HttpRequest.newBuilder(URI.create("http://" + server + Messages.AUTHORITY)))
              .body();
      if (!JoinToken.pinOf(new Pem(Path.of("the answer"), text)).equals(token.pin())) {
        throw EcsException.client(
            "%s has another authority than the token pins, so the token was not sent; check"
                + " the token for a typo, and that both belong to one cluster",
            server);
      }
      return text;
    } catch (IllegalArgumentException noCertificate) {
      throw new IOException("this is no join port", noCertificate);
    }
  }

  Messages.Welcome join(List<String> servers, Messages.Join request) throws InterruptedException {
    return call(servers, Messages.JOIN, request, Messages.Welcome.class);
  }

  /** Asks one of {@code servers} for all of them; empty: this machine was removed. */
  Optional<List<Endpoints>> servers(List<String> servers, String ownName)
      throws InterruptedException {
    Messages.Servers answer = checkIn(servers, ownName);
    if (!answer.known() && answer.removedAt().isEmpty()) {
      throw Machines.unlisted(ownName);
    }
    return answer.known() ? Optional.of(answer.servers()) : Optional.empty();
  }

  /** A worker gets new credentials here. A server follows the store for them. */
  private Messages.Servers checkIn(List<String> servers, String ownName)
      throws InterruptedException {
    boolean isWorker = !Files.exists(folder.clusterKey());
    Messages.Servers answer;
    try {
      answer = call(servers, Messages.SERVERS, caller(ownName), Messages.Servers.class);
    } catch (EcsException refusal) {
      if (!isWorker || refusal.isOfTheService()) {
        throw refusal;
      }
      // It may have missed a rotation of the cluster's key.
      refresh(servers, ownName);
      return call(servers, Messages.SERVERS, caller(ownName), Messages.Servers.class);
    }
    if (isWorker && answer.keysDue().orElse(false)) {
      refresh(servers, ownName);
    }
    return answer;
  }

  private void refresh(List<String> servers, String ownName) throws InterruptedException {
    Messages.Credentials given = credentials(servers, ownName);
    PrivateFiles.write(folder.authority(), given.authority());
    folder.saveAgentKey(MachineIdentity.AGENT.of(ownName), given.agentSecret());
    var _ =
        call(
            servers,
            Messages.CONFIRM,
            new Messages.Confirm(holder(ownName), given.revision()),
            Messages.Progress.class);
  }

  Messages.Credentials credentials(List<String> servers, String ownName)
      throws InterruptedException {
    return call(servers, Messages.CREDENTIALS, holder(ownName), Messages.Credentials.class);
  }

  void offer(Endpoints server, KeyBundle bundle, boolean isFirst) throws InterruptedException {
    var _ =
        call(
            addresses(List.of(server)),
            Messages.OFFER,
            new Messages.Offer(holder(folder.settings().name()), bundle, isFirst),
            Messages.Progress.class);
  }

  /** Returns whether that server has answered. */
  boolean tell(Endpoints former, Messages.Successor successor) throws InterruptedException {
    try {
      return call(
              addresses(List.of(former)), Messages.SUCCESSOR, successor, Messages.Progress.class)
          .done();
    } catch (EcsException failure) {
      return !failure.isOfTheService();
    }
  }

  private Messages.Holder holder(String name) {
    return new Messages.Holder(name, PrivateFiles.read(folder.machineKey()), caller(name).secret());
  }

  void announce(List<Endpoints> servers, String ownName, String host, String version)
      throws InterruptedException {
    var _ =
        call(
            addresses(servers),
            Messages.ANNOUNCE,
            new Messages.Announce(caller(ownName), host, version),
            Messages.Progress.class);
  }

  /** The history of that server's replica; empty if the server is down. */
  Optional<UUID> history(Endpoints server) throws InterruptedException {
    return ask(server, Messages.HISTORY, Messages.History.class).map(Messages.History::id);
  }

  /** Empty if that server's replica is down. */
  Optional<LogEnd> logEnd(Endpoints server) throws InterruptedException {
    return ask(server, Messages.LOG_END, LogEnd.class);
  }

  private <T> Optional<T> ask(Endpoints server, String path, Class<T> answer)
      throws InterruptedException {
    try {
      return Optional.of(call(addresses(List.of(server)), path, Map.of(), answer));
    } catch (EcsException unanswered) {
      return Optional.empty();
    }
  }

  /** Asks for the next step in the removal of the machine {@code name}. */
  public Messages.Progress remove(String name, boolean force) throws InterruptedException {
    return call(
        addresses(folder.servers()),
        Messages.REMOVE,
        new Messages.Remove(caller(folder.settings().name()), name, force),
        Messages.Progress.class);
  }

  static List<String> addresses(List<Endpoints> servers) {
    return servers.stream().map(each -> each.address(Port.JOIN)).toList();
  }

  private Messages.Caller caller(String name) {
    return new Messages.Caller(name, folder.agentKey().values().iterator().next());
  }

  private <T> T call(List<String> servers, String path, Object request, Class<T> answer)
      throws InterruptedException {
    var body = HttpRequest.BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(request));
    String preferred = answeredLast;
    List<String> ordered =
        servers.stream().sorted(Comparator.comparing(each -> !each.equals(preferred))).toList();
    return firstAnswer(
        ordered,
        server -> {
          HttpResponse<String> response =
              send(http, HttpRequest.newBuilder(URI.create("https://" + server + path)).POST(body));
          if (response.statusCode() == OK) {
            answeredLast = server;
            return JsonMapper.shared().readValue(response.body(), answer);
          } else if (response.statusCode() < SERVER_ERROR && response.statusCode() != NOT_FOUND) {
            throw EcsException.client("%s", response.body().strip());
          }
          throw new IOException(response.body().strip());
        });
  }

  private interface Question<T> {
    T ask(String server) throws IOException, InterruptedException;
  }

  /** Asks the servers in turn. One that was only too slow to connect is asked again at the end. */
  private static <T> T firstAnswer(List<String> servers, Question<T> question)
      throws InterruptedException {
    Unanswered unanswered = new Unanswered();
    List<String> open = servers;
    for (int round = 0; round < ROUNDS_MAX; round++) {
      List<String> slow = new ArrayList<>();
      for (String server : open) {
        try {
          return question.ask(server);
        } catch (HttpConnectTimeoutException e) {
          unanswered.add(server, e);
          slow.add(server);
        } catch (IOException e) {
          unanswered.add(server, e);
        }
      }
      open = slow;
    }
    throw unanswered.failure();
  }

  /** The timeout of a request would not cover the body of its answer. */
  private static HttpResponse<String> send(HttpClient client, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    var answer =
        client.sendAsync(
            request.build(),
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofString(), ANSWER_BYTES_MAX));
    try {
      return answer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    } catch (TimeoutException e) {
      throw new IOException("no answer in time", e);
    } finally {
      answer.cancel(true);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
