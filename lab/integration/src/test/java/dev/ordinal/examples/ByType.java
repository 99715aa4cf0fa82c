package dev.ordinal.examples;

import dev.ordinal.kit.Policy;
import dev.ordinal.kit.SchedulerProgram;
import dev.ordinal.kit.Wish;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs each task on the first of its instance types that has enough capacity. */
public final class ByType {
  private static final Pattern JOB = Pattern.compile("([^=]+)=([^@]+)@(.+)");

  private ByType() {}

  public static void main(String... arguments) {
    SchedulerProgram.run("by-type", ByType::policy, arguments);
  }

  /** Each argument is a task: {@code NAME=DEFINITION@TYPE,TYPE}. */
  static Policy policy(List<String> jobs) {
    List<Wish> wishes = jobs.stream().map(ByType::wish).toList();
    return _ -> wishes;
  }

  private static Wish wish(String job) {
    Matcher words = JOB.matcher(job);
    if (!words.matches()) {
      throw new IllegalArgumentException("a task is NAME=DEFINITION@TYPE,TYPE, not " + job);
    }
    List<String> types = List.of(words.group(3).split(","));
    return Wish.run(words.group(1), words.group(2), fitting -> first(types, fitting));
  }

  private static Optional<Instance> first(List<String> types, List<Instance> fitting) {
    return types.stream()
        .flatMap(type ->
            fitting.stream().filter(each -> type.equals(each.attribute("ecs.instance-type"))))
        .findFirst();
  }
}
