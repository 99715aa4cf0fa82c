package dev.ordinal.blox.api;

import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.model.EcsException;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers requests, by method and path. */
public final class BloxApi {
  private static final Logger LOG = LoggerFactory.getLogger(BloxApi.class);
  private static final String JSON = "application/json; charset=UTF-8";

  /** An empty answer. */
  private static final String NOTHING = "";

  private final List<Route> routes = new ArrayList<>();

  public BloxApi(ApiContext site) {
    EnvironmentCalls environments = new EnvironmentCalls(site);
    StateCalls state = new StateCalls(site);
    String environment = "/v1/environments/([^/]+)";
    String deployments = environment + "/deployments";
    route("GET", "/v1/ping", (_, _) -> NOTHING);
    route("POST", "/v1/environments", (_, call) -> environments.create(call));
    route("GET", "/v1/environments", (_, call) -> environments.list(call));
    route("GET", environment, (path, _) -> environments.get(path.get(0)));
    route("PUT", environment, (path, call) -> environments.update(path.get(0), call));
    route(
        "DELETE",
        environment,
        (path, _) -> {
          environments.delete(path.get(0));
          return NOTHING;
        });
    route("POST", deployments, (path, call) -> environments.deploy(path.get(0), call));
    route("GET", deployments, (path, _) -> environments.deployments(path.get(0)));
    route(
        "GET",
        deployments + "/([^/]+)",
        (path, _) -> environments.deployment(path.get(0), path.get(1)));
    route("GET", "/v1/tasks", (_, call) -> state.tasks(call));
    route("GET", "/v1/tasks/([^/]+)/(.+)", (path, _) -> state.task(path.get(0), path.get(1)));
    route("GET", "/v1/instances", (_, call) -> state.instances(call));
    route(
        "GET", "/v1/instances/([^/]+)/(.+)", (path, _) -> state.instance(path.get(0), path.get(1)));
  }

  /** The handler gets the decoded values of the groups in the path pattern. */
  private record Route(
      String method, Pattern path, BiFunction<List<String>, Call, Object> handler) {}

  private void route(String method, String path, BiFunction<List<String>, Call, Object> handler) {
    routes.add(new Route(method, Pattern.compile(path), handler));
  }

  /** Answers {@code call}. Never throws; errors are answers too. */
  public FullHttpResponse answer(Call call) {
    try {
      for (Route route : routes) {
        Matcher path = route.path().matcher(call.path());
        if (route.method().equals(call.method()) && path.matches()) {
          Object answer = route.handler().apply(decoded(path), call);
          return HttpListener.answer(
              HttpResponseStatus.OK, JSON, answer.equals(NOTHING) ? "" : Call.JSON.write(answer));
        }
      }
      throw ApiException.notFound("There is no %s %s", call.method(), call.path());
    } catch (RuntimeException failure) {
      return refusal(call, failure);
    }
  }

  private static List<String> decoded(Matcher path) {
    try {
      return IntStream.rangeClosed(1, path.groupCount())
          .mapToObj(path::group)
          .map(part -> URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8))
          .toList();
    } catch (IllegalArgumentException malformed) {
      throw ApiException.invalid("The address is not valid: %s", path.group());
    }
  }

  /** The answer for {@code failure}. */
  public static FullHttpResponse refusal(Call call, RuntimeException failure) {
    return switch (failure) {
      case ApiException told -> HttpListener.text(told.status(), told.getMessage());
      case EcsException told when !told.isOfTheService() ->
          HttpListener.text(HttpResponseStatus.BAD_REQUEST, told.getMessage());
      default -> {
        LOG.atError()
            .addKeyValue("method", call.method())
            .addKeyValue("path", call.path())
            .setCause(failure)
            .log("a request failed");
        yield HttpListener.text(
            HttpResponseStatus.INTERNAL_SERVER_ERROR, "Unexpected internal server error");
      }
    };
  }
}
