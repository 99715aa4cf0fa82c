package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives IDs in the form of Amazon EC2 from Ordinal's own. They are not stored. */
@Internal
public final class Ec2Ids {
  private static final int DIGITS = 17;
  private static final Pattern INTERFACE = Pattern.compile("eni-([0-9a-f]{8})[0-9a-f]{9}");

  private Ec2Ids() {}

  /** The ID that its agent has sent, or else a derived one. */
  public static String ofInstance(ContainerInstance instance) {
    String sent = instance.ec2InstanceId();
    return sent == null ? "i-" + digits(instance.containerInstanceArn()) : sent;
  }

  /** The ID of the network interface of a task in mode {@code awsvpc}. */
  public static String ofInterface(Task task) {
    return "eni-" + digits(task.taskArn());
  }

  /** How the ID of the task with this interface begins; empty if it is no such ID. */
  public static Optional<String> taskPrefix(String interfaceId) {
    Matcher id = INTERFACE.matcher(interfaceId);
    return id.matches() ? Optional.of(id.group(1)) : Optional.empty();
  }

  private static String digits(String arn) {
    String all = arn.substring(arn.lastIndexOf('/') + 1).replace("-", "");
    return all.substring(0, Math.min(DIGITS, all.length()));
  }
}
