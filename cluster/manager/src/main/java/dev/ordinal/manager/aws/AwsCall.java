package dev.ordinal.manager.aws;

import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A request to a service of AWS.
 *
 * @param service as in the scope of a signature, such as {@code ec2}
 * @param operation its name; in the REST protocols, the method and the path
 * @param endpoint the URL at which the client has reached this manager
 */
public record AwsCall(
    String service, String operation, AwsProtocol protocol, String body, String endpoint) {
  private static final Pattern ACTION = Pattern.compile("(?:^|[&?])Action=(\\w+)");
  private static final Set<String> REST_XML = Set.of("route53", "cloudfront");

  /**
   * Recognises the protocol and the operation.
   *
   * @param line the method and the URI
   * @param header returns a header by its lower-case name; empty if there is none
   */
  public static AwsCall of(
      String service, String line, UnaryOperator<String> header, String body, String endpoint) {
    String target = header.apply("x-amz-target");
    String resource = line.split("\\?", 2)[0];
    boolean isForm = header.apply("content-type").startsWith("application/x-www-form-urlencoded");
    Matcher action = ACTION.matcher(isForm ? body : line);
    if (!target.isEmpty()) {
      String operation = target.substring(target.lastIndexOf('.') + 1);
      return new AwsCall(service, operation, AwsProtocol.JSON, body, endpoint);
    } else if (action.find()) {
      AwsProtocol query = service.equals("ec2") ? AwsProtocol.EC2 : AwsProtocol.QUERY;
      String form = isForm ? body : line.substring(line.indexOf('?') + 1);
      return new AwsCall(service, action.group(1), query, form, endpoint);
    }
    return new AwsCall(service, resource, rest(service), body, endpoint);
  }

  /** The REST protocols have the errors of the others. */
  private static AwsProtocol rest(String service) {
    if (service.equals("s3")) {
      return AwsProtocol.S3;
    }
    return REST_XML.contains(service) ? AwsProtocol.QUERY : AwsProtocol.JSON;
  }

  /** The name that IAM has for it, such as {@code ec2:DescribeVpcs}. */
  String name() {
    return service + ":" + operation;
  }
}
