package dev.ordinal.scheduler.query;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** A container instance, as queries ask for it. */
public interface Subject {
  /** The value of an attribute, empty if it has none; null: the instance lacks the attribute. */
  @Nullable String attribute(String name);

  /** The groups of its tasks that are to run. */
  Collection<String> taskGroups();

  boolean isAgentConnected();

  /** Numbers with dots between them. */
  String agentVersion();

  /** Empty if it was never told. */
  String ec2InstanceId();

  long registeredAtMillis();

  int runningTasksCount();
}
