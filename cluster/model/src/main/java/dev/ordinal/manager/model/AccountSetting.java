package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The settings of the account. All callers share one account. */
@Internal
public enum AccountSetting {
  SERVICE_LONG_ARN_FORMAT("serviceLongArnFormat", "disabled", "enabled"),
  TASK_LONG_ARN_FORMAT("taskLongArnFormat", "disabled", "enabled"),
  CONTAINER_INSTANCE_LONG_ARN_FORMAT("containerInstanceLongArnFormat", "disabled", "enabled"),
  AWSVPC_TRUNKING("awsvpcTrunking", "disabled", "enabled"),
  CONTAINER_INSIGHTS("containerInsights", "disabled", "enabled|enhanced"),
  DUAL_STACK_IPV6("dualStackIPv6", "enabled", "disabled"),
  FARGATE_FIPS_MODE("fargateFIPSMode", "disabled", "enabled"),
  FARGATE_EVENT_WINDOWS("fargateEventWindows", "disabled", "enabled"),
  FARGATE_TASK_RETIREMENT_WAIT_PERIOD("fargateTaskRetirementWaitPeriod", "7", "0|14"),
  TAG_RESOURCE_AUTHORIZATION("tagResourceAuthorization", "on", "off|enabled|disabled"),
  GUARD_DUTY_ACTIVATE("guardDutyActivate", "off", "on|disabled"),
  DEFAULT_LOG_DRIVER_MODE("defaultLogDriverMode", "blocking", "non-blocking");

  /** The settings that choose the form of ARNs. A new store enables them. */
  public static final List<AccountSetting> ARN_FORMATS =
      List.of(SERVICE_LONG_ARN_FORMAT, TASK_LONG_ARN_FORMAT, CONTAINER_INSTANCE_LONG_ARN_FORMAT);

  public static final String ENABLED = "enabled";

  private final String wireName;
  private final String initial;
  private final String others;

  AccountSetting(String wireName, String initial, String others) {
    this.wireName = wireName;
    this.initial = initial;
    this.others = others;
  }

  /**
   * What is stored for a setting.
   *
   * @param own set by {@code PutAccountSetting}; it overrides the default
   * @param byDefault set by {@code PutAccountSettingDefault}
   */
  public record Values(@Nullable String own, @Nullable String byDefault) {
    public static final Values NONE = new Values(null, null);

    /** The value that applies, if any was set. */
    public Optional<String> effective() {
      return Optional.ofNullable(own == null ? byDefault : own);
    }
  }

  /** Returns the setting with this name in the API, or throws {@link EcsException}. */
  public static AccountSetting named(String name) {
    List<String> names = Arrays.stream(values()).map(AccountSetting::wireName).toList();
    if (!names.contains(name)) {
      throw EcsException.invalid("The account setting %s is not one of %s.", name, names);
    }
    return values()[names.indexOf(name)];
  }

  public String wireName() {
    return wireName;
  }

  /** The value while none is stored. */
  public String initial() {
    return initial;
  }

  /** Returns {@code value} if the setting can have it, or throws {@link EcsException}. */
  public String checked(String value) {
    List<String> allowed = List.of((initial + "|" + others).split("\\|"));
    if (!allowed.contains(value)) {
      throw EcsException.invalid("%s is one of %s, not '%s'.", wireName, allowed, value);
    }
    return value;
  }
}
