package dev.ordinal.client.admin;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import java.time.Duration;

/**
 * Controls how much history the store retains. The <em>floor</em>, like etcd's compaction revision,
 * is the oldest order ID that can be read, and after which a subscription can resume. It only
 * rises. The leader raises it by the policy, about once a second at most, and never above a hold.
 * Changes throw {@link OrdinalException} if the store refuses them.
 */
public interface Retention {
  /** The retention status of any replica. */
  RetentionStatus status();

  /** The retention status of the replica at {@code address} (host:port). */
  RetentionStatus status(String address);

  /** Sets the retention policy. */
  RetentionStatus setPolicy(RetentionPolicy policy);

  /**
   * Limits the size of the state on each member's disk. The disks may limit it further; {@link
   * ReplicaStatus#space} shows the quota in force.
   *
   * @param bytes at least 16 MiB; 0: only the disks limit it
   */
  void setQuota(long bytes);

  /** Raises the floor to {@code order}, or as far as holds allow. */
  RetentionStatus moveFloor(OrderId order);

  /**
   * Places a hold, which retains the state at {@code order} and all records after it. It replaces a
   * hold of the same name, which is how a hold is renewed.
   *
   * @param name 1 to 128 bytes
   * @param lifetime by the store's clock, which stands still while no replica leads; zero: until it
   *     is released
   */
  RetentionStatus hold(String name, OrderId order, Duration lifetime);

  /** Releases a hold. A missing hold is not an error. */
  RetentionStatus release(String name);
}
