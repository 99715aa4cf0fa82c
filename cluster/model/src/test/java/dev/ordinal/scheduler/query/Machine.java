package dev.ordinal.scheduler.query;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An instance with attributes and groups, and the same of everything else. */
record Machine(Map<String, String> attributes, List<String> taskGroups) implements Subject {
  /** {@code name=value} for each attribute, {@code name} for one without a value. */
  static Machine with(String... attributes) {
    Map<String, String> values = new TreeMap<>();
    for (String attribute : attributes) {
      int equals = attribute.indexOf('=');
      values.put(
          equals < 0 ? attribute : attribute.substring(0, equals),
          equals < 0 ? "" : attribute.substring(equals + 1));
    }
    return new Machine(values, List.of());
  }

  Machine running(String... groups) {
    return new Machine(attributes, Arrays.asList(groups));
  }

  @Override
  public @Nullable String attribute(String name) {
    return attributes.get(name);
  }

  @Override
  public boolean isAgentConnected() {
    return true;
  }

  @Override
  public String agentVersion() {
    return "1.14.1";
  }

  @Override
  public String ec2InstanceId() {
    return "i-abcd1234";
  }

  /** 2018-02-12T12:00:00Z. */
  @Override
  public long registeredAtMillis() {
    return 1_518_436_800_000L;
  }

  @Override
  public int runningTasksCount() {
    return taskGroups.size();
  }
}
