package dev.ordinal.batch.aws;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names the kinds of resources of AWS Batch, and reads and writes their ARNs. */
enum BatchArn {
  JOB,
  JOB_DEFINITION,
  JOB_QUEUE,
  COMPUTE_ENVIRONMENT;
  private static final Pattern ARN = Pattern.compile("arn:[^:]*:batch:[^:]*:[^:]*:([a-z-]+)/(.+)");

  private String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String of(Realm realm, String name) {
    return "arn:aws:batch:%s:%s:%s/%s".formatted(realm.region(), realm.account(), word(), name);
  }

  static BatchArn kind(String arn) {
    Matcher parts = ARN.matcher(arn);
    return Stream.of(values())
        .filter(kind -> parts.matches() && parts.group(1).equals(kind.word()))
        .findAny()
        .orElseThrow(() -> EcsException.client("%s is no ARN of AWS Batch.", arn));
  }

  /** Returns the name in {@code text}, which is an ARN or the name itself. */
  String nameIn(Realm realm, String text) {
    String start = of(realm, "");
    if (text.startsWith("arn:") && !text.startsWith(start)) {
      throw EcsException.client(
          "%s does not begin with %s. Check the endpoint, or use the resource's name.",
          text, start);
    }
    return text.startsWith(start) ? text.substring(start.length()) : text;
  }
}
