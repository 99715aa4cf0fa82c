package dev.ordinal.scheduler.query;

/**
 * A condition on container instances, in the cluster query language of Amazon ECS:
 *
 * <pre>
 * attribute:ecs.instance-type =~ t2.* and attribute:ecs.availability-zone != us-east-1d
 * not(task:group == database)
 * attribute:stack in [test, 'blue green'] or runningTasksCount == 0
 * </pre>
 *
 * <p>{@code and} binds tighter than {@code or}. A comparison looks at values: where an instance
 * lacks an attribute there is none, and only {@code !exists} and {@code not(…)} hold. Of several,
 * such as the groups of its tasks, one that does is enough. Regular expressions match whole values,
 * and are those of RE2, which none can make take long.
 */
public interface InstanceQuery {
  /** The longest text that is read, in characters. */
  int LENGTH_MAX = 2_000;

  /** Whether {@code instance} meets it. Planners cache the answer for an unchanged instance. */
  boolean matches(Subject instance);

  /** Whether that depends on the tasks that are there. */
  boolean looksAtTasks();

  /** Whether it depends on nothing but the attributes of an instance. */
  default boolean looksOnlyAtAttributes() {
    return false;
  }

  /**
   * Reads a query. Queries with the same text are equal.
   *
   * @throws MalformedQueryException if {@code text} is none
   */
  static InstanceQuery parse(String text) {
    return new QueryParser(text).parse();
  }
}
