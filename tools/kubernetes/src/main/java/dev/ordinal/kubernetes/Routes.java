package dev.ordinal.kubernetes;

import dev.ordinal.http.HttpListener;
import dev.ordinal.kubernetes.Reviewer.Denial;
import dev.ordinal.kubernetes.metrics.WebhookMetrics;
import dev.ordinal.terminal.Complaint;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What the two ports answer: reviews on one, and metrics and probes on the other. */
final class Routes {
  private static final Logger LOG = LoggerFactory.getLogger(Routes.class);

  private final Reviewer reviewer;
  private final Readiness readiness;
  private final boolean onlyReports;
  private final WebhookMetrics metrics;
  private final LongConsumer admitted;
  private final LongConsumer refused;
  private final LongConsumer failed;

  /** With {@code onlyReports}, it admits every request. */
  Routes(Reviewer reviewer, Readiness readiness, boolean onlyReports, WebhookMetrics metrics) {
    this.reviewer = reviewer;
    this.readiness = readiness;
    this.onlyReports = onlyReports;
    this.metrics = metrics;
    this.admitted = metrics.reviews("admitted");
    this.refused = metrics.reviews(onlyReports ? "reported" : "refused");
    this.failed = metrics.reviews("failed");
  }

  /** A review holds capacity, so it must have a path that {@code isRegistered}. */
  ChannelHandler reviews(Executor workers, Predicate<String> isRegistered) {
    return new Handler(
        workers,
        (path, body) ->
            isRegistered.test(path)
                ? review(body)
                : HttpListener.text(
                    HttpResponseStatus.FORBIDDEN, "use the path in the webhook's registration"));
  }

  ChannelHandler monitoring(Executor workers) {
    return new Handler(workers, (path, _) -> monitor(path));
  }

  private FullHttpResponse review(String body) {
    JsonNode request;
    try {
      request = JsonMapper.shared().readTree(body).required("request");
      var _ = request.required("uid");
    } catch (JacksonException e) {
      String why = "send an AdmissionReview of admission.k8s.io/v1: " + e.getOriginalMessage();
      return HttpListener.text(HttpResponseStatus.BAD_REQUEST, why);
    }
    long began = System.nanoTime();
    try {
      Optional<Denial> denial = reviewer.review(request);
      (denial.isEmpty() ? admitted : refused).accept(System.nanoTime() - began);
      return answer(request, denial);
    } catch (RuntimeException e) {
      failed.accept(System.nanoTime() - began);
      LOG.warn("cannot review a request: {}", Complaint.words(e));
      // The API server passes on the text of this status, but not that of 503.
      return onlyReports
          ? answer(request, Optional.empty())
          : HttpListener.text(HttpResponseStatus.INTERNAL_SERVER_ERROR, Complaint.words(e));
    }
  }

  private FullHttpResponse answer(JsonNode request, Optional<Denial> denial) {
    ObjectNode review = JsonMapper.shared().createObjectNode();
    review.put("apiVersion", "admission.k8s.io/v1").put("kind", "AdmissionReview");
    ObjectNode response =
        review.putObject("response").put("allowed", onlyReports || denial.isEmpty());
    response.set("uid", request.path("uid"));
    if (denial.orElse(null) instanceof Denial(int code, String reason, String message)) {
      if (onlyReports) {
        String name =
            request.path("namespace").asString("") + "/" + request.path("name").asString("");
        LOG.info("would refuse {}: {}", name, message);
        response.putArray("warnings").add("Ordinal's webhook would refuse this: " + message);
      } else {
        response
            .putObject("status")
            .put("code", code)
            .put("reason", reason)
            .put("message", message);
      }
    }
    return HttpListener.answer(HttpResponseStatus.OK, "application/json", review.toString());
  }

  private FullHttpResponse monitor(String path) {
    return switch (path) {
      case "/metrics" -> HttpListener.metrics(metrics.scrape());
      case "/health" -> HttpListener.text(HttpResponseStatus.OK, "alive");
      case "/ready" ->
          readiness
              .problem()
              .map(why -> HttpListener.text(HttpResponseStatus.SERVICE_UNAVAILABLE, why))
              .orElseGet(() -> HttpListener.text(HttpResponseStatus.OK, "ready"));
      default -> HttpListener.text(HttpResponseStatus.NOT_FOUND, "try /metrics, /health or /ready");
    };
  }

  /** Answers the requests of one connection by their path and body, off the event loop. */
  private final class Handler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private final Executor workers;
    private final BiFunction<String, String, FullHttpResponse> route;

    Handler(Executor workers, BiFunction<String, String, FullHttpResponse> route) {
      this.workers = workers;
      this.route = route;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
      String path = request.uri().split("\\?", 2)[0];
      String body = request.content().toString(StandardCharsets.UTF_8);
      boolean keepAlive = HttpUtil.isKeepAlive(request);
      workers.execute(() -> {
        FullHttpResponse response = route.apply(path, body);
        // The API server would keep using its connections to a copy that has left the Service.
        HttpListener.send(context, response, keepAlive && readiness.problem().isEmpty());
      });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      var _ = context.close();
    }
  }
}
