package dev.ordinal.client.admin;

import dev.ordinal.client.Outcome;

/**
 * How full the store is, as one replica sees it.
 *
 * @param usedBytes the largest state of any member
 * @param quotaBytes the size of the state at which the store is full
 * @param limitingNode the member whose disk gives the quota; 0 if an operator's setting does
 * @param quotaSettingBytes what {@link Retention#setQuota} has set; 0 if nothing is set
 * @param diskFreeBytes on this replica's disk
 * @param advice the current sizes, and the commands that free space; empty while the level is
 *     {@code OK}
 */
public record StoreSpace(
    Level level,
    long usedBytes,
    long quotaBytes,
    int limitingNode,
    long quotaSettingBytes,
    long diskFreeBytes,
    String advice) {
  /** How near the store is to its quota. */
  public enum Level {
    OK,
    /** The state takes 80 % of the quota or more. */
    NEARLY_FULL,
    /** Transactions that add data are {@linkplain Outcome.NotAccepted#isStoreFull not accepted}. */
    FULL,
    /** A level that this client is too old to know. */
    UNRECOGNIZED
  }
}
