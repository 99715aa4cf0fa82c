package dev.ordinal.manager.network;

import java.util.SortedMap;
import java.util.TreeMap;

/** The variables by which the tasks of a gang meet. A manager adds the address and the port. */
public final class GangVariables {
  /** The number of a task, from 0. */
  public static final String RANK = "ORDINAL_TASK";

  public static final String COUNT = "ORDINAL_TASKS";

  /** The ID of the task with rank 0. */
  public static final String MAIN_TASK = "ORDINAL_MAIN_TASK";

  /** {@code awsvpc} if the tasks get addresses of their own in place of the mode {@code host}. */
  public static final String NETWORK_MODE = "ORDINAL_NETWORK_MODE";

  public static final String MAIN_PORT = "ORDINAL_MAIN_PORT";

  private GangVariables() {}

  /** Returns those that have the address of rank 0. */
  public static SortedMap<String, String> ofAddress(String address, boolean isMain) {
    SortedMap<String, String> all = new TreeMap<>();
    all.put("ORDINAL_MAIN_ADDRESS", address);
    if (!isMain) {
      // Scripts for AWS Batch know the main node by the lack of this one.
      all.put("AWS_BATCH_JOB_MAIN_NODE_PRIVATE_IPV4_ADDRESS", address);
    }
    return all;
  }
}
