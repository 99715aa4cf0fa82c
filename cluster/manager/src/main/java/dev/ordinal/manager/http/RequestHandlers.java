package dev.ordinal.manager.http;

import dev.ordinal.batch.protocol.SessionTable;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.agents.AgentLink;
import dev.ordinal.manager.agents.AgentSession;
import dev.ordinal.manager.api.AgentReports;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.aws.AwsServices;
import dev.ordinal.manager.aws.StsCalls;
import dev.ordinal.manager.callers.RequestLog;
import dev.ordinal.manager.channel.LiveUse;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.keys.AccessKeys;
import dev.ordinal.manager.metrics.ManagerMetrics;
import dev.ordinal.manager.roles.RoleTokens;
import dev.ordinal.manager.stream.LineStream;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Serves the requests of clients and agents, from a port or from a simulated network. */
public final class RequestHandlers {

  private final ApiContext site;
  private final AgentServices services;
  private final SessionTable schedulers;
  private final Authorizer authorizer;
  private final RequestLog log;
  private final ApiHandler api;
  private final AgentHandler agents;

  /** Creates the handlers of one manager. */
  public RequestHandlers(
      ApiContext site,
      AgentServices services,
      SessionTable schedulers,
      RequestLog log,
      AccessKeys keys) {
    this.site = site;
    this.services = services;
    this.schedulers = schedulers;
    this.authorizer =
        new Authorizer(
            keys,
            new Permits(site.store().client().admin().access()),
            services.agents().sessions().tokens());
    this.log = log;
    this.api = new ApiHandler(site, services.agents(), schedulers, authorizer, log);
    this.agents =
        new AgentHandler(services.agents().sessions(), new AgentReports(site), authorizer);
  }

  /** Returns the access rules by which requests are judged now. */
  public List<AccessRule> accessRules() {
    return authorizer.permits().rules();
  }

  /** Listens on {@code address}; port 0: any free one. */
  public HttpListener listen(InetSocketAddress address) {
    LineStream lines = new LineStream(site.store(), "application/x-ndjson");
    EventHandler events = new EventHandler(site, lines, authorizer);
    ChannelGate channels = new ChannelGate(services.agents(), services.channels(), authorizer);
    RoleTokens tokens = authorizer.tokens();
    MetricsHandler metrics =
        new MetricsHandler(
            new ManagerMetrics(
                site.store(),
                services.agents(),
                schedulers,
                page -> {
                  channels.writeMetrics(page);
                  log.writeMetrics(page);
                  page.gauge(
                      "manager_role_keys",
                      tokens.keys().count(),
                      "The published keys that verify the tokens of tasks.");
                  page.counter(
                      "manager_role_tokens",
                      tokens.signedCount(),
                      "Tokens and sessions of tasks that this manager has signed.");
                }),
            authorizer);
    AwsHandler aws = new AwsHandler(new AwsServices(site, log), authorizer);
    HttpHandler.Routes routes =
        new HttpHandler.Routes(
            api,
            aws,
            new RoleHandler(new StsCalls(site, tokens)),
            agents,
            events,
            channels,
            metrics);
    return HttpListener.start(address, workers -> () -> new HttpHandler(routes, workers));
  }

  /** The HTTP status and the JSON of an answer. */
  public record Reply(int status, String body) {}

  /** Carries out a call of the API. */
  public Reply answer(SignedRequest request) {
    ApiHandler.Answer answer = api.answer(request);
    return new Reply(answer.status().code(), answer.body());
  }

  /**
   * Checks an agent's handshake, and returns what starts its session.
   *
   * @throws dev.ordinal.manager.model.EcsException if the agent is refused
   */
  public Function<AgentLink, AgentSession> admitAgent(SignedRequest handshake) {
    return agents.admit(handshake);
  }

  /** Answers another manager that asks for the samples of this one's agents. */
  public Map<String, TaskUsage> use(LiveUse.Scope scope) {
    return services.agents().sessions().use(scope);
  }
}
