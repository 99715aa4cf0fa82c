package dev.ordinal.manager.aws;

import com.google.common.collect.Maps;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The IDs and filters by which a call of EC2 selects what it describes. */
record Ec2Query(List<String> ids, Map<String, List<String>> filters) {
  private static final int PARAMETERS_MAX = 1_024;
  private static final Pattern FILTER = Pattern.compile("(Filter\\.\\d+)\\.Name");

  /** Refuses all parameters but the list {@code idName}, and all filters but the {@code known}. */
  static Ec2Query of(AwsCall call, String idName, List<String> known) {
    Map<String, List<String>> rest = decode(call.body());
    rest.keySet().removeAll(Set.of("Action", "Version"));
    List<String> ids = take(rest, idName + "\\.\\d+");
    Map<String, List<String>> filters = new TreeMap<>();
    for (String parameter : List.copyOf(rest.keySet())) {
      Matcher filter = FILTER.matcher(parameter);
      if (filter.matches()) {
        String name = take(rest, Pattern.quote(parameter)).getFirst();
        if (!known.contains(name)) {
          throw AwsException.invalid(
              "Ordinal's %s has no filter '%s'. Select by %s.",
              call.name(), name, choices(idName, known));
        }
        filters.merge(
            name,
            take(rest, Pattern.quote(filter.group(1)) + "\\.Value\\.\\d+"),
            (first, second) -> first.stream().filter(second::contains).toList());
      }
    }
    if (!rest.isEmpty()) {
      throw AwsException.invalid(
          "Ordinal's %s has no parameter %s. Select by %s.",
          call.name(), rest.keySet().iterator().next(), choices(idName, known));
    }
    return new Ec2Query(ids, filters);
  }

  private static String choices(String idName, List<String> filters) {
    return filters.isEmpty() ? idName : idName + ", or by the filters " + filters;
  }

  static Map<String, List<String>> decode(String form) {
    if (form.chars().filter(each -> each == '&' || each == ';').count() >= PARAMETERS_MAX) {
      throw AwsException.invalid("A call has at most %d parameters. Split it.", PARAMETERS_MAX);
    }
    try {
      return new LinkedHashMap<>(
          new QueryStringDecoder(form, StandardCharsets.UTF_8, false, PARAMETERS_MAX).parameters());
    } catch (IllegalArgumentException malformed) {
      throw AwsException.invalid("The parameters are not URL-encoded: %s", form);
    }
  }

  /** Removes the parameters whose names match, and returns their values. */
  private static List<String> take(Map<String, List<String>> parameters, String regex) {
    Map<String, List<String>> taken =
        Maps.filterKeys(parameters, Pattern.compile(regex).asMatchPredicate()::test);
    List<String> values = taken.values().stream().flatMap(List::stream).distinct().toList();
    taken.clear();
    return values;
  }

  /** Whether this filter is absent, or has {@code value}. */
  boolean allows(String filter, Object value) {
    List<String> values = filters.get(filter);
    return values == null || values.contains(value.toString());
  }
}
