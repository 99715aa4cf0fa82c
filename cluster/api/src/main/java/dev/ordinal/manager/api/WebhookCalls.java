package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.EventFormat;
import dev.ordinal.manager.model.Webhook;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The operations on webhooks. */
public record WebhookCalls(ClusterStore store) {
  private static final JsonMapper MAPPER = Times.TEXT.mapper();
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,100}");
  private static final Set<String> SCHEMES = Set.of("http", "https");
  private static final int PORT_MAX = 65_535;
  private static final int TEXT_LENGTH_MAX = 2_000;
  private static final int WEBHOOKS_MAX = 100;

  /**
   * A request to create or replace a webhook.
   *
   * @param after the order ID to begin after; null: a new webhook begins now, an existing one
   *     continues
   * @param format null: the default of {@code /events}
   */
  private record Wanted(
      @Nullable String url,
      @Nullable Long after,
      @Nullable String format,
      @Nullable String secret) {
    private Webhook webhook(String name) {
      if (!NAME.matcher(name).matches()) {
        throw EcsException.invalid(
            "A webhook's name has 1 to 100 letters, digits, - and _, not '%s'.", name);
      }
      if (secret != null && (secret.isBlank() || secret.length() > TEXT_LENGTH_MAX)) {
        throw EcsException.invalid(
            "secret has 1 to %d characters. Leave it out to have requests without a signature.",
            TEXT_LENGTH_MAX);
      }
      return new Webhook(
          name,
          address(ApiRequest.given(url, "url")),
          format == null ? EventFormat.CLOUDWATCH : EventFormat.named(format),
          secret);
    }

    private static String address(String url) {
      try {
        URI uri = new URI(url);
        if (url.length() <= TEXT_LENGTH_MAX
            && uri.getHost() != null
            && uri.getPort() <= PORT_MAX
            && uri.getUserInfo() == null
            && SCHEMES.contains(uri.getScheme())) {
          return url;
        }
      } catch (URISyntaxException e) {
        // Reported below.
      }
      throw EcsException.invalid(
          "url is http://HOST... or https://HOST..., without a user's name, not '%s'.", url);
    }
  }

  /** A webhook as the API returns it: without its secret. */
  private record Described(
      String name,
      String url,
      String format,
      boolean signed,
      @JsonUnwrapped Webhook.Progress progress) {
    private static Described of(Webhook webhook, Webhook.Progress progress) {
      return new Described(
          webhook.name(),
          webhook.url(),
          webhook.format().toString(),
          webhook.secret() != null,
          progress);
    }
  }

  private record Listed(List<Described> webhooks) {}

  /** Creates or replaces the webhook {@code name}. A replaced one keeps its position. */
  public String put(String name, String body) {
    Wanted wanted = ApiRequest.JSON.read(body, Wanted.class);
    Webhook webhook = wanted.webhook(name);
    Described made =
        store.change(draft -> {
          boolean isNew = draft.webhook(name).isEmpty();
          if (isNew && draft.webhooks().size() >= WEBHOOKS_MAX) {
            throw EcsException.client("There are %d webhooks already.", WEBHOOKS_MAX);
          }
          Webhook.Progress progress =
              wanted.after() == null
                  ? draft.progress(name)
                  : Webhook.Progress.from(known(draft, wanted.after()));
          draft.put(webhook);
          if (isNew || wanted.after() != null) {
            draft.put(name, progress);
          }
          return Described.of(webhook, progress);
        });
    return MAPPER.writeValueAsString(made);
  }

  private static long known(Catalog now, long order) {
    if (order < 0 || order > now.order()) {
      throw EcsException.invalid(
          "after is an order ID from 0 to %d, the last one, not %d.", now.order(), order);
    }
    return order;
  }

  public String describe(String name) {
    Catalog now = store.current();
    return MAPPER.writeValueAsString(Described.of(present(now, name), now.progress(name)));
  }

  public String list() {
    Catalog now = store.current();
    return MAPPER.writeValueAsString(
        new Listed(
            now.webhooks().stream()
                .map(Versioned::value)
                .map(webhook -> Described.of(webhook, now.progress(webhook.name())))
                .toList()));
  }

  /** Deletes a webhook and returns its description. */
  public String delete(String name) {
    Described gone =
        store.change(draft -> {
          Described last = Described.of(present(draft, name), draft.progress(name));
          draft.deleteWebhook(name);
          return last;
        });
    return MAPPER.writeValueAsString(gone);
  }

  private static Webhook present(Catalog now, String name) {
    return now.webhook(name)
        .map(Versioned::value)
        .orElseThrow(() ->
            new EcsException(
                EcsException.Kind.WEBHOOK_NOT_FOUND, "There is no webhook '%s'.", name));
  }
}
