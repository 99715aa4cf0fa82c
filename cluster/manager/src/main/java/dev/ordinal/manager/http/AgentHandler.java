package dev.ordinal.manager.http;

import dev.ordinal.common.Printable;
import dev.ordinal.http.ErrorText;
import dev.ordinal.http.HttpListener;
import dev.ordinal.http.OriginCheck;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.agents.AgentLink;
import dev.ordinal.manager.agents.AgentSession;
import dev.ordinal.manager.agents.AgentSessions;
import dev.ordinal.manager.api.AgentKeys;
import dev.ordinal.manager.api.AgentReports;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.protocol.AgentPaths;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** Accepts agents and upgrades their connections to websockets. */
record AgentHandler(AgentSessions sessions, AgentReports reports, Authorizer authorizer) {
  private static final Logger LOG = LoggerFactory.getLogger(AgentHandler.class);
  private static final int FRAME_BYTES_MAX = 4 << 20;

  /** Whether {@code request} comes from an agent. */
  boolean isMeant(SignedRequest request) {
    return request.uri().startsWith(AgentPaths.COMMUNICATION + AgentPaths.SOCKET)
        || request.uri().startsWith(AgentPaths.TELEMETRY + AgentPaths.SOCKET);
  }

  /** Takes over the connection and {@code message}. */
  void open(ChannelHandlerContext context, FullHttpRequest message, SignedRequest request) {
    try {
      ChannelHandler handler = admit(message.headers(), request);
      context.executor().execute(() -> shakeHands(context, message, handler));
    } catch (EcsException refusal) {
      message.release();
      refuse(context, refusal.kind().wireName(), String.valueOf(refusal.getMessage()));
    } catch (RuntimeException malformed) {
      message.release();
      refuse(context, "ClientException", "The request is not valid.");
    }
  }

  private ChannelHandler admit(HttpHeaders headers, SignedRequest request) {
    if (OriginCheck.isSocketFromPage(headers)) {
      throw EcsException.client("A web page cannot connect as an agent.");
    }
    if (request.uri().startsWith(AgentPaths.TELEMETRY)) {
      Authorizer.Admitted agent = authorizer.admit(request);
      agent.rights().requireSome(ClusterRight.AGENT);
      return new TelemetrySocket(reports, agent.later());
    }
    return new AgentSocket(request.parameter(AgentPaths.CHANNELS).isPresent(), admit(request));
  }

  /** Checks an agent's handshake, and returns what starts its session. */
  Function<AgentLink, AgentSession> admit(SignedRequest request) {
    Authorizer.Admitted agent = authorizer.admit(request);
    String cluster = Cluster.nameIn(parameter(request, "clusterArn"));
    agent.rights().require(ClusterRight.AGENT, cluster);
    String instance = parameter(request, "containerInstanceArn");
    if (!sessions.isKnown(cluster, instance)) {
      throw EcsException.invalid("There is no active container instance %s.", instance);
    }
    BooleanSupplier isAllowed = requireBinding(agent, cluster, instance);
    request
        .parameter("agentVersion")
        .ifPresent(version ->
            reports.versions(
                cluster,
                instance,
                new ContainerInstance.VersionInfo(
                    version,
                    request.parameter("agentHash").orElse(null),
                    request.parameter("dockerVersion").orElse(null))));
    var incarnation = request.parameter(AgentPaths.INCARNATION);
    return link -> sessions.open(cluster, instance, incarnation, new GuardedLink(link, isAllowed));
  }

  /** Checks that the key may serve the instance, and returns a test of whether it still may. */
  private BooleanSupplier requireBinding(
      Authorizer.Admitted agent, String cluster, String instance) {
    String id = Realm.name(Realm.Kind.CONTAINER_INSTANCE, instance);
    ClusterStore store = reports.site().store();
    if (!AgentKeys.serves(agent.rights(), store.latest(), cluster, id)) {
      throw AgentKeys.notBound(agent.rights());
    }
    if (agent.accessKey().isPresent() && agent.rights().exceedsAgentOf(cluster)) {
      LOG.atWarn()
          .addKeyValue("accessKey", Printable.of(agent.accessKey().get()))
          .addKeyValue("cluster", cluster)
          .addKeyValue("instance", id)
          .log(
              "an agent has more rights than it needs; switch access rules on, and give it a"
                  + " key of its own with only 'ordinal access grant ROLE --agent CLUSTER'");
    }
    return () -> AgentKeys.serves(agent.later().get(), store.latest(), cluster, id);
  }

  private static String parameter(SignedRequest request, String name) {
    return request
        .parameter(name)
        .orElseThrow(() -> EcsException.invalid("The parameter %s is missing.", name));
  }

  private static void shakeHands(
      ChannelHandlerContext context, FullHttpRequest message, ChannelHandler handler) {
    if (!SocketUpgrade.shakeHands(context, message, handler, FRAME_BYTES_MAX)) {
      refuse(context, "ClientException", "Only websockets can be opened here.");
    }
  }

  /** Agents expect the error's name in the body. */
  private static void refuse(ChannelHandlerContext context, String kind, String why) {
    String name = kind.startsWith("InvalidParameter") ? "InactiveInstanceException" : kind;
    String body = JsonMapper.shared().writeValueAsString(Map.of(name, ErrorText.of(why)));
    FullHttpResponse response =
        HttpListener.answer(HttpResponseStatus.BAD_REQUEST, "application/json", body);
    HttpListener.send(context, response, false);
  }
}
