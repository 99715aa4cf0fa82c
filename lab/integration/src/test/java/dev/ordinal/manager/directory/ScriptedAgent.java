package dev.ordinal.manager.directory;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.protocol.Frame;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.testbed.Http;
import java.net.URI;
import java.net.http.WebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * An agent with Docker that runs nothing. It keeps what it is sent, and the test reports for it.
 */
final class ScriptedAgent implements WebSocket.Listener {
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  final String arn;
  final List<PayloadMessage.OfTask> tasks = new CopyOnWriteArrayList<>();

  /** The changes of the directory, as they were sent. */
  final Queue<String> changes = new ConcurrentLinkedQueue<>();

  final AtomicInteger wholeBytes = new AtomicInteger();

  private final StringBuilder text = new StringBuilder();
  private @Nullable WebSocket socket;

  /** Registers a machine, whose address follows from its number. */
  ScriptedAgent(EcsClient ecs, int number) {
    List<Attribute> attributes = new ArrayList<>(Capabilities.ofDocker());
    attributes.add(Attribute.of(Capabilities.DIRECTORY, null));
    attributes.add(Attribute.of(Capabilities.TEAM_NAMES, null));
    attributes.add(Attribute.of(Attribute.ADDRESS, Cidr.of("192.168.0.0/16").address(number)));
    this.arn =
        ecs.call(
                "RegisterContainerInstance",
                """
                {'attributes': %s, 'totalResources':
                  [{'name': 'CPU', 'integerValue': 4096}, {'name': 'MEMORY', 'integerValue': 4096}]}
                """
                    .formatted(MAPPER.writeValueAsString(attributes)))
            .at("/containerInstance/containerInstanceArn")
            .asString();
  }

  String id() {
    return Realm.name(Realm.Kind.CONTAINER_INSTANCE, arn);
  }

  void connect(Http http, int port) {
    socket =
        http.client()
            .newWebSocketBuilder()
            .buildAsync(
                URI.create(
                    ("ws://127.0.0.1:%d/acs/ws?clusterArn=default"
                            + "&containerInstanceArn=%s&ordinalChannels=1")
                        .formatted(port, arn)),
                this)
            .join();
  }

  void report(MachineReport report) {
    WebSocket _ =
        Objects.requireNonNull(socket)
            .sendText(MAPPER.writeValueAsString(new Frame<>(MachineReport.TYPE, report)), true)
            .join();
  }

  static Directory.Update update(String frame) {
    return MAPPER.treeToValue(MAPPER.readTree(frame).path("message"), Directory.Update.class);
  }

  @Override
  public @Nullable CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
    text.append(part);
    if (last) {
      String frame = text.toString();
      text.setLength(0);
      text.trimToSize();
      if (frame.contains("\"whole\":true")) {
        wholeBytes.addAndGet(frame.length());
      } else if (frame.contains(Directory.Update.TYPE)) {
        changes.add(frame);
      } else if (frame.contains(PayloadMessage.TYPE)) {
        tasks.addAll(
            MAPPER
                .treeToValue(MAPPER.readTree(frame).path("message"), PayloadMessage.class)
                .tasks());
      }
    }
    from.request(1);
    return null;
  }
}
