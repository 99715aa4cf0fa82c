package dev.ordinal.common;

import java.util.Optional;

/**
 * The identity of a task that has a role: {@code task-role#ROLE/TASK}. Access rules name only the
 * role, as {@code task-role#ROLE}, and logs name the task too.
 */
@Internal
public final class TaskIdentity {
  /** The {@code iss} of the tokens of tasks. Their {@code sub} is {@code ROLE/TASK}. */
  public static final String ISSUER = "task-role";

  /** Whoever administers this prefix runs the tasks, and so may publish the issuer's keys. */
  public static final String PUBLISHERS_PREFIX = "ecs/";

  private static final String START = ISSUER + "#";

  private TaskIdentity() {}

  public static String subject(String role, String task) {
    return role + "/" + task;
  }

  public static String of(String role, String task) {
    return START + subject(role, task);
  }

  /** Returns the {@link #subject} in an identity; empty if it is not that of a task. */
  public static Optional<String> subjectOf(String identity) {
    return roleEnd(identity) < 0
        ? Optional.empty()
        : Optional.of(identity.substring(START.length()));
  }

  /** Returns the name under which rules know an identity: that of a task's role, or else itself. */
  public static String grantee(String identity) {
    int end = roleEnd(identity);
    return end < 0 ? identity : identity.substring(0, end);
  }

  private static int roleEnd(String identity) {
    return identity.startsWith(START) ? identity.indexOf('/') : -1;
  }
}
