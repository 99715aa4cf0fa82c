package dev.ordinal.batch.aws;

import com.google.common.base.Strings;
import com.google.common.collect.Streams;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.placement.TaskSize;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds the fields of a container that a submission may override. */
record ContainerSettings(
    List<String> command,
    List<KeyValuePair> environment,
    @Nullable Integer vcpus,
    @Nullable Integer memory,
    List<Amount> resourceRequirements) {
  static final ContainerSettings NONE =
      new ContainerSettings(List.of(), List.of(), null, null, List.of());
  static final int UNITS_A_CORE = 1_024;

  ContainerSettings {
    command = ApiRequest.orEmpty(command);
    environment = ApiRequest.orEmpty(environment);
    resourceRequirements = ApiRequest.orEmpty(resourceRequirements);
  }

  enum Resource {
    VCPU,
    MEMORY,
    GPU
  }

  record Amount(@Nullable Resource type, @Nullable String value) {}

  /** Returns these settings with what {@code later} overrides. */
  ContainerSettings then(ContainerSettings later) {
    return new ContainerSettings(
        later.command.isEmpty() ? command : later.command,
        Stream.concat(environment.stream(), later.environment.stream()).toList(),
        null,
        null,
        Stream.concat(amounts(), later.amounts()).toList());
  }

  private Stream<Amount> amounts() {
    return Streams.concat(
        Stream.ofNullable(vcpus).map(count -> new Amount(Resource.VCPU, count.toString())),
        Stream.ofNullable(memory).map(mib -> new Amount(Resource.MEMORY, mib.toString())),
        resourceRequirements.stream());
  }

  TaskSize size() {
    Map<Resource, String> last = new EnumMap<>(Resource.class);
    amounts()
        .forEach(each ->
            last.put(
                ApiRequest.given(each.type, "resourceRequirements.type"),
                ApiRequest.given(each.value, "resourceRequirements.value")));
    return new TaskSize(
        units(last.get(Resource.VCPU), UNITS_A_CORE),
        units(last.get(Resource.MEMORY), 1),
        last.get(Resource.GPU),
        null);
  }

  private static @Nullable Integer units(@Nullable String amount, int factor) {
    if (amount == null) {
      return null;
    }
    if (!amount.matches("\\d*\\.?\\d{1,17}")
        || Double.parseDouble(amount) * factor > Integer.MAX_VALUE) {
      throw EcsException.client("A resource needs a number of cores or of MiB, not '%s'.", amount);
    }
    return (int) Math.ceil(Double.parseDouble(amount) * factor);
  }

  SortedMap<String, String> variables() {
    SortedMap<String, String> all = new TreeMap<>();
    environment.forEach(each ->
        all.put(
            ApiRequest.given(each.name(), "environment.name"), Strings.nullToEmpty(each.value())));
    return all;
  }

  /** Returns the command with the value of a parameter in the place of each {@code Ref::NAME}. */
  List<String> commandWith(Map<String, String> parameters) {
    String mark = "Ref::";
    return command.stream()
        .map(word ->
            word.startsWith(mark)
                ? parameters.getOrDefault(word.substring(mark.length()), word)
                : word)
        .toList();
  }
}
