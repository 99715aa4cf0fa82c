package dev.ordinal.manager.aws;

import com.google.common.hash.Hashing;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Translates the calls by which a consumer of Amazon SQS reads the events. */
record SqsCalls(EventQueues queues, Realm realm) {
  private static final Pattern NAME = Pattern.compile("[\\w.-]{1,80}");

  /** A read of the journal needs some time, also if the caller does not want to wait. */
  private static final int WAIT_SECONDS_MIN = 1;

  /** A manager that stops answers its open calls first. */
  private static final int WAIT_SECONDS_MAX = 5;

  Map<String, ?> url(AwsCall call, Rights rights) {
    String name = checked(new JsonFields(call, List.of("QueueName")).text("QueueName"));
    queues.open(name, rights);
    return Map.of("QueueUrl", String.join("/", call.endpoint(), realm.account(), name));
  }

  Map<String, ?> receive(AwsCall call, Rights rights) {
    JsonFields fields =
        new JsonFields(
            call,
            List.of("QueueUrl", "MaxNumberOfMessages", "WaitTimeSeconds", "VisibilityTimeout"));
    int wait = fields.number("WaitTimeSeconds", 0, 0, 20);
    EventQueues.Poll poll =
        new EventQueues.Poll(
            fields.number("MaxNumberOfMessages", 1, 1, 10),
            Duration.ofSeconds(Math.clamp(wait, WAIT_SECONDS_MIN, WAIT_SECONDS_MAX)),
            Duration.ofSeconds(fields.number("VisibilityTimeout", 30, 0, 43_200)));
    try {
      List<EventReader.Message> messages = queues.receive(queue(fields), rights, poll);
      return messages.isEmpty()
          ? Map.of()
          : Map.of("Messages", messages.stream().map(SqsCalls::describe).toList());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EcsException(EcsException.Kind.SERVER, "The manager is shutting down.");
    }
  }

  @SuppressWarnings("deprecation") // The SDKs check the body by MD5.
  private static Map<String, String> describe(EventReader.Message message) {
    return Map.of(
        "MessageId", message.id(),
        "ReceiptHandle", message.position().handle(),
        "Body", message.body(),
        "MD5OfBody", Hashing.md5().hashString(message.body(), StandardCharsets.UTF_8).toString());
  }

  Map<String, ?> delete(AwsCall call, Rights rights) {
    JsonFields fields = new JsonFields(call, List.of("QueueUrl", "ReceiptHandle"));
    queues.delete(queue(fields), rights, EventPosition.parse(fields.text("ReceiptHandle")));
    return Map.of();
  }

  private static String queue(JsonFields fields) {
    String url = fields.text("QueueUrl");
    return checked(url.substring(url.lastIndexOf('/') + 1));
  }

  private static String checked(String name) {
    if (!NAME.matcher(name).matches()) {
      throw AwsException.invalid(
          "A queue's name has 1 to 80 letters, digits, dots, hyphens or underscores, not '%s'.",
          name);
    }
    return name;
  }
}
