package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * Makes the ARNs of new resources, in the long or short form as the account settings say. A
 * resource keeps the ARN that it was created with.
 *
 * @param longForms the enabled ones of {@link AccountSetting#ARN_FORMATS}
 */
@Internal
public record ArnFormat(Realm realm, Set<AccountSetting> longForms) {
  public ArnFormat {
    longForms = Collections.unmodifiableSortedSet(new TreeSet<>(longForms));
  }

  public String service(String cluster, String name) {
    return arn(Realm.Kind.SERVICE, AccountSetting.SERVICE_LONG_ARN_FORMAT, cluster, name);
  }

  public String task(String cluster, String id) {
    return arn(Realm.Kind.TASK, AccountSetting.TASK_LONG_ARN_FORMAT, cluster, id);
  }

  public String container(String cluster, String task, String id) {
    return arn(Realm.Kind.CONTAINER, AccountSetting.TASK_LONG_ARN_FORMAT, cluster + "/" + task, id);
  }

  public String instance(String cluster, String id) {
    return arn(
        Realm.Kind.CONTAINER_INSTANCE,
        AccountSetting.CONTAINER_INSTANCE_LONG_ARN_FORMAT,
        cluster,
        id);
  }

  /** The ARN of a service, task or container instance. */
  public String of(Realm.Kind kind, String cluster, String name) {
    return switch (kind) {
      case SERVICE -> service(cluster, name);
      case TASK -> task(cluster, name);
      case CONTAINER_INSTANCE -> instance(cluster, name);
      case CLUSTER, CONTAINER, TASK_DEFINITION, CAPACITY_PROVIDER -> realm.arn(kind, name);
    };
  }

  private String arn(Realm.Kind kind, AccountSetting form, String parent, String name) {
    return realm.arn(kind, longForms.contains(form) ? parent + "/" + name : name);
  }
}
