package dev.ordinal.manager.aws;

import com.google.common.collect.Sets;
import dev.ordinal.common.TaskIdentity;
import dev.ordinal.http.ErrorText;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.model.ClusterLimits;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskRole;
import dev.ordinal.manager.roles.RoleHolder;
import dev.ordinal.manager.roles.RoleTokens;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives the SDK in a task temporary credentials for its token, as AWS STS does. */
public record StsCalls(ApiContext site, RoleTokens tokens) {
  public static final String OPERATION = "AssumeRoleWithWebIdentity";

  private static final Logger LOG = LoggerFactory.getLogger(StsCalls.class);
  private static final Set<String> PARAMETERS =
      Set.of(
          "Action", "Version", "RoleArn", "RoleSessionName", "WebIdentityToken", "DurationSeconds");

  /** Returns the answer or the error. The token is the caller's only proof. */
  public AwsReply answer(AwsCall call) {
    String id = site.store().host().randomUuid().toString();
    try {
      return AwsProtocol.QUERY.answer(OPERATION, assume(Ec2Query.decode(call.body())), id);
    } catch (AwsException refusal) {
      return AwsProtocol.QUERY.error(400, refusal.code(), ErrorText.of(refusal.getMessage()), id);
    } catch (EcsException refusal) {
      String why = ErrorText.of(refusal.getMessage());
      return refusal.isOfTheService()
          ? AwsProtocol.QUERY.error(500, "InternalFailure", why, id)
          : AwsProtocol.QUERY.error(
              400, refusal.isOfTheCaller() ? "InvalidIdentityToken" : "ValidationError", why, id);
    } catch (RuntimeException fault) {
      LOG.atError().addKeyValue("request", id).setCause(fault).log("a request failed");
      return AwsProtocol.QUERY.error(
          500, "InternalFailure", "Request %s failed.".formatted(id), id);
    }
  }

  private Map<String, ?> assume(Map<String, List<String>> parameters) {
    Set<String> unknown = Sets.difference(parameters.keySet(), PARAMETERS);
    if (!unknown.isEmpty()) {
      throw AwsException.invalid(
          "Ordinal's sts:%s has no parameter %s. A session has all rights of its role.",
          OPERATION, unknown.iterator().next());
    }
    UnaryOperator<String> value =
        name -> parameters.getOrDefault(name, List.of("")).getFirst().strip();
    RoleHolder holder = tokens.holderOf(value.apply("WebIdentityToken"));
    String role = TaskRole.nameIn(value.apply("RoleArn"));
    if (!role.equals(holder.role())) {
      throw new AwsException(
          "AccessDenied",
          "Task %s has the role %s, and cannot assume %s.",
          holder.task(),
          holder.role(),
          role);
    }
    RoleTokens.Session session = tokens.open(holder, duration(value.apply("DurationSeconds")));
    String subject = TaskIdentity.subject(role, holder.task());
    return Map.of(
        "Credentials",
        Map.of(
            "AccessKeyId",
            RoleTokens.SESSION_KEY,
            "SecretAccessKey",
            session.secret(),
            "SessionToken",
            session.token(),
            "Expiration",
            session.expiry().toString()),
        "AssumedRoleUser",
        Map.of("AssumedRoleId", holder.identity(), "Arn", assumedRole(site.realm(), subject)),
        "SubjectFromWebIdentityToken",
        subject,
        "Provider",
        TaskIdentity.ISSUER);
  }

  private static Duration duration(String seconds) {
    if (!seconds.matches("|[1-9]\\d{0,8}")) {
      throw AwsException.invalid("DurationSeconds is a positive number, not '%s'.", seconds);
    }
    return seconds.isEmpty()
        ? ClusterLimits.TOKEN_MAX
        : Duration.ofSeconds(Long.parseLong(seconds));
  }

  /** The name of a session is always the ID of its task. */
  static String assumedRole(Realm realm, String subject) {
    return "arn:aws:sts::%s:assumed-role/%s".formatted(realm.account(), subject);
  }
}
