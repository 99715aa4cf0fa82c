package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.model.ContainerDefinition.HealthCheck;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** Reads the health check of a service, and fits it into the narrower ranges of ECS. */
final class HealthChecks {
  /** Docker's default interval and timeout. Zero selects a default too. */
  private static final int USUAL_SECONDS = 30;

  private static final int USUAL_RETRIES = 3;

  private HealthChecks() {}

  /**
   * @param parameters the service's section of the ECS parameters, whose keys override
   */
  static Optional<HealthCheck> of(Section service, Section parameters) {
    Section own = service.section("healthcheck");
    Section override = parameters.section("healthcheck");
    List<Section> both = List.of(override, own);
    boolean isDisabled = own.get("disable", Forms::flag).orElse(false);
    List<String> command =
        override
            .get("command", HealthChecks::command)
            .or(() -> first(both, "test", HealthChecks::command))
            .orElse(List.of());
    if (isDisabled || command.isEmpty() || command.getFirst().equals("NONE")) {
      return Optional.empty();
    }
    int interval =
        first(both, "interval", HealthChecks::seconds).filter(n -> n != 0).orElse(USUAL_SECONDS);
    int timeout =
        first(both, "timeout", HealthChecks::seconds).filter(n -> n != 0).orElse(USUAL_SECONDS);
    int retries =
        first(both, "retries", Amounts::integer).filter(n -> n != 0).orElse(USUAL_RETRIES);
    int start = first(both, "start_period", HealthChecks::seconds).orElse(0);
    HealthCheck asked = new HealthCheck(command, interval, timeout, retries, start);
    HealthCheck fitted = fitted(asked, start);
    if (!fitted.equals(asked)) {
      service.note(
          "healthcheck",
          "changed to fit ECS: interval %ds, timeout %ds, retries %d, start_period %ds"
              .formatted(
                  fitted.interval(), fitted.timeout(), fitted.retries(), fitted.startPeriod()));
    }
    return Optional.of(fitted);
  }

  /** The time that fewer retries lose is added to the start period, so a slow start still works. */
  private static HealthCheck fitted(HealthCheck asked, int startPeriod) {
    int interval = Math.clamp(asked.interval(), 5, 300);
    int retries = Math.clamp(asked.retries(), 1, 10);
    long lost = Math.max(0, (long) asked.interval() * asked.retries() - (long) interval * retries);
    return new HealthCheck(
        asked.command(),
        interval,
        Math.clamp(asked.timeout(), 2, 120),
        retries,
        Math.clamp(startPeriod + lost, 0, 300));
  }

  private static <T> Optional<T> first(
      List<Section> sections, String key, Function<JsonNode, T> form) {
    List<Optional<T>> values = sections.stream().map(each -> each.get(key, form)).toList();
    return values.stream().flatMap(Optional::stream).findFirst();
  }

  private static List<String> command(JsonNode test) {
    return test.isArray() ? Forms.list(test) : List.of("CMD-SHELL", Forms.text(test));
  }

  /** ECS parameters allow a number without a unit. */
  private static int seconds(JsonNode time) {
    return Forms.text(time).matches("\\d+") ? Amounts.integer(time) : Amounts.seconds(time);
  }
}
