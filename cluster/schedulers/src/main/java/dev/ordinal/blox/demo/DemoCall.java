package dev.ordinal.blox.demo;

import static java.util.stream.Collectors.joining;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.client.ManagerAddresses;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.program.JsonOption;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.json.JsonMapper;

/** Sends one request and prints the answer. */
public final class DemoCall {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final int OK = 200;
  private static final int REFUSED = 1;
  private static final int NO_ANSWER = 3;

  /** Formats JSON as Python does: two spaces for each level, one item a line, and only ASCII. */
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
          .defaultPrettyPrinter(
              new DefaultPrettyPrinter(
                      Separators.createDefaultInstance()
                          .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                          .withObjectEmptySeparator("")
                          .withArrayEmptySeparator(""))
                  .withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE))
          .build();

  private final AwsEnvironment aws = AwsEnvironment.ofProcess();
  private final String title;
  private final BloxEndpoint target;
  private final SortedMap<String, String> query = new TreeMap<>();

  /**
   * @param title the title that the original prints
   */
  public DemoCall(String title, BloxEndpoint target) {
    this.title = title;
    this.target = target;
  }

  /** Adds a query parameter, unless it is null. */
  public DemoCall with(String name, @Nullable String value) {
    if (value != null) {
      query.put(name, value);
    }
    return this;
  }

  /** Encodes {@code text} as a part of a path, with a slash before it. */
  public static String part(String text) {
    return "/" + encoded(text).replace("+", "%20");
  }

  public int get(String path) {
    return print(server -> request(server, path).build());
  }

  /** Sends {@code body} as JSON. */
  public int post(String path, Object body) {
    HttpRequest.BodyPublisher json =
        HttpRequest.BodyPublishers.ofString(MAPPER.writeValueAsString(body));
    return print(server -> request(server, path).POST(json).build());
  }

  /** Calls an ECS operation of a cluster manager. */
  public int ecs(String operation, String body) {
    return print(
        (http, url) ->
            new ManagerClient(http, List.of(url), aws.signer()).send(operation, body, PATIENCE),
        false);
  }

  private HttpRequest.Builder request(URI server, String path) {
    String parameters =
        query.entrySet().stream()
            .map(each -> each.getKey() + "=" + encoded(each.getValue()))
            .collect(joining("&"));
    return HttpRequest.newBuilder(
            URI.create(server + path.substring(1) + (parameters.isEmpty() ? "" : "?" + parameters)))
        .timeout(PATIENCE);
  }

  private static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  /** One request and its answer. */
  private interface Exchange {
    HttpResponse<String> over(HttpClient http, URI server) throws IOException, InterruptedException;
  }

  /** Tries the next address only if the request was not sent, so it takes effect at most once. */
  private static HttpResponse<String> firstAnswer(
      Exchange exchange, HttpClient http, List<URI> urls) throws IOException, InterruptedException {
    for (URI url : urls.subList(0, urls.size() - 1)) {
      try {
        return exchange.over(http, url);
      } catch (ConnectException | HttpConnectTimeoutException down) {
        // Only the failure of the last address is reported.
      }
    }
    return exchange.over(http, urls.getLast());
  }

  private int print(Function<URI, HttpRequest> request) {
    return print(
        (http, url) -> http.send(request.apply(url), HttpResponse.BodyHandlers.ofString()), true);
  }

  private int print(Exchange exchange, boolean withStatus) {
    if (!target.json().isOn()) {
      System.out.printf("== Blox Demo CLI - %s ==%n%n", title);
    }
    ManagerAddresses all = new ManagerAddresses(List.of(URI.create(target.address() + "/")));
    try (HttpClient http = all.http(aws)) {
      HttpResponse<String> response = firstAnswer(exchange, http, all.urls());
      if (response.statusCode() != OK) {
        System.err.printf(
            "Error: %d on %s %s%n%s%n",
            response.statusCode(),
            response.request().method(),
            response.uri(),
            Printable.line(response.body().strip()));
        return REFUSED;
      }
      if (target.json().isOn()) {
        System.out.println(JsonOption.line(MAPPER.readTree(response.body())));
        return 0;
      }
      if (withStatus) {
        System.out.printf("HTTP Response Code: %d%n", response.statusCode());
      }
      System.out.println(
          MAPPER
              .writerWithDefaultPrettyPrinter()
              .writeValueAsString(MAPPER.readTree(response.body())));
      return 0;
    } catch (IOException failure) {
      System.err.printf(
          "Error: no answer from %s; './ordinal cloud up' starts a server%n", target.address());
      return NO_ANSWER;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return NO_ANSWER;
    }
  }
}
