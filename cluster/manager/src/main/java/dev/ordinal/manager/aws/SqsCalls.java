package dev.ordinal.manager.aws;

import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the calls by which a consumer of Amazon SQS reads the events. */
record SqsCalls(EventQueues queues, Realm realm) {
  private static final Pattern NAME = Pattern.compile("[\\w.-]{1,80}");

  /** A read of the journal needs some time, also if the caller does not want to wait. */
  private static final int WAIT_SECONDS_MIN = 1;

  /** A manager that stops answers its open calls first. */
  private static final int WAIT_SECONDS_MAX = 5;

  private static final int HIDDEN_SECONDS = 30;
  private static final int HIDDEN_SECONDS_MAX = 43_200;
  private static final int BATCH_MAX = 10;

  Map<String, ?> url(AwsCall call, Rights rights) {
    String name = checked(new JsonFields(call, List.of("QueueName")).text("QueueName"));
    queues.open(name, rights);
    return Map.of("QueueUrl", String.join("/", call.endpoint(), realm.account(), name));
  }

  Map<String, ?> receive(AwsCall call, Rights rights) {
    JsonFields fields =
        new JsonFields(
            call,
            List.of(
                "QueueUrl",
                "MaxNumberOfMessages",
                "WaitTimeSeconds",
                "VisibilityTimeout",
                "AttributeNames",
                "MessageSystemAttributeNames",
                "MessageAttributeNames"));
    int wait = fields.number("WaitTimeSeconds", 0, 0, 20);
    EventQueues.Poll poll =
        new EventQueues.Poll(
            fields.number("MaxNumberOfMessages", 1, 1, BATCH_MAX),
            Duration.ofSeconds(Math.clamp(wait, WAIT_SECONDS_MIN, WAIT_SECONDS_MAX)),
            Duration.ofSeconds(
                fields.number("VisibilityTimeout", HIDDEN_SECONDS, 0, HIDDEN_SECONDS_MAX)));
    try {
      List<EventReader.Message> messages = queues.receive(queue(fields), rights, poll);
      return messages.isEmpty()
          ? Map.of()
          : Map.of(
              "Messages", messages.stream().map(each -> describe(each, fields, rights)).toList());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EcsException(EcsException.Kind.SERVER, "The manager is shutting down.");
    }
  }

  @SuppressWarnings("deprecation") // The SDKs check the body by MD5.
  private Map<String, ?> describe(EventReader.Message message, JsonFields asked, Rights rights) {
    Map<String, Object> fields =
        new TreeMap<>(
            Map.of(
                "MessageId", message.id(),
                "ReceiptHandle", message.position().handle(),
                "Body", message.body(),
                "MD5OfBody",
                    Hashing.md5().hashString(message.body(), StandardCharsets.UTF_8).toString()));
    if (!attributeNames(asked).isEmpty()) {
      fields.put(
          "Attributes",
          selected(attributesOf(message.position(), queues.state(queue(asked), rights)), asked));
    }
    return fields;
  }

  private Map<String, ?> attributesOf(EventPosition message, QueueState queue) {
    Map<String, Object> all = new TreeMap<>(Map.of("SenderId", realm.account()));
    Optional<QueueState.InFlight> receipt = queue.find(message);
    receipt.ifPresent(each -> all.put("ApproximateReceiveCount", each.repeats() + 1));
    receipt
        .map(QueueState.InFlight::firstReceivedAt)
        .ifPresent(time -> all.put("ApproximateFirstReceiveTimestamp", time.millis()));
    queues.sentAt(message).ifPresent(time -> all.put("SentTimestamp", time.toEpochMilli()));
    return all;
  }

  private static List<String> attributeNames(JsonFields asked) {
    return Stream.of("AttributeNames", "MessageSystemAttributeNames")
        .flatMap(asked::list)
        .map(name -> name.asString(""))
        .toList();
  }

  private static Map<String, String> selected(Map<String, ?> attributes, JsonFields asked) {
    List<String> names = attributeNames(asked);
    return Maps.transformValues(
        Maps.filterKeys(attributes, name -> names.contains("All") || names.contains(name)),
        Object::toString);
  }

  Map<String, ?> attributes(AwsCall call, Rights rights) {
    JsonFields fields = new JsonFields(call, List.of("QueueUrl", "AttributeNames"));
    Map<String, ?> all =
        Map.of(
            "QueueArn",
            String.join(":", "arn:aws:sqs", realm.region(), realm.account(), queue(fields)),
            "VisibilityTimeout",
            HIDDEN_SECONDS,
            "ApproximateNumberOfMessagesNotVisible",
            queues.state(queue(fields), rights).inFlight().size());
    for (String name : attributeNames(fields)) {
      if (!name.equals("All") && !all.containsKey(name)) {
        throw new AwsException(
            "InvalidAttributeName",
            "A queue has no attribute %s, only %s.",
            name,
            new TreeSet<>(all.keySet()));
      }
    }
    return Map.of("Attributes", selected(all, fields));
  }

  Map<String, ?> deleteQueue(AwsCall call, Rights rights) {
    queues.deleteQueue(queue(new JsonFields(call, List.of("QueueUrl"))), rights);
    return Map.of();
  }

  /** What a receiver does with a message, alone or in a batch. */
  enum Action {
    DELETE,
    HIDE;

    List<String> fieldsBeside(String first) {
      return this == HIDE
          ? List.of(first, "ReceiptHandle", "VisibilityTimeout")
          : List.of(first, "ReceiptHandle");
    }
  }

  Map<String, ?> single(Action action, AwsCall call, Rights rights) {
    JsonFields fields = new JsonFields(call, action.fieldsBeside("QueueUrl"));
    apply(action, queue(fields), fields, rights);
    return Map.of();
  }

  /** Carries out a batch, whose entries fail alone. */
  Map<String, ?> batch(Action action, AwsCall call, Rights rights) {
    JsonFields fields = new JsonFields(call, List.of("QueueUrl", "Entries"));
    QueueState _ = queues.state(queue(fields), rights);
    List<JsonFields> entries =
        fields
            .list("Entries")
            .map(entry -> new JsonFields(call, entry, action.fieldsBeside("Id")))
            .toList();
    if (entries.isEmpty() || entries.size() > BATCH_MAX) {
      throw new AwsException(
          entries.isEmpty() ? "EmptyBatchRequest" : "TooManyEntriesInBatchRequest",
          "A batch has 1 to %d entries, not %d.",
          BATCH_MAX,
          entries.size());
    } else if (entries.stream().map(entry -> entry.text("Id")).distinct().count()
        < entries.size()) {
      throw new AwsException("BatchEntryIdsNotDistinct", "Give each entry another Id.");
    }
    List<Map<String, ?>> successful = new ArrayList<>();
    List<Map<String, ?>> failed = new ArrayList<>();
    for (JsonFields entry : entries) {
      try {
        apply(action, queue(fields), entry, rights);
        successful.add(Map.of("Id", entry.text("Id")));
      } catch (AwsException refusal) {
        failed.add(
            Map.of(
                "Id",
                entry.text("Id"),
                "SenderFault",
                true,
                "Code",
                refusal.code(),
                "Message",
                String.valueOf(refusal.getMessage())));
      }
    }
    return Map.of("Successful", successful, "Failed", failed);
  }

  private void apply(Action action, String queue, JsonFields fields, Rights rights) {
    EventPosition message = EventPosition.parse(fields.text("ReceiptHandle"));
    switch (action) {
      case DELETE -> queues.delete(queue, rights, message);
      case HIDE ->
          queues.hide(
              queue,
              rights,
              message,
              Duration.ofSeconds(fields.number("VisibilityTimeout", 0, HIDDEN_SECONDS_MAX)));
    }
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
