package dev.ordinal.demo.model;

/** What happens to the other tasks of a transaction when one of them cannot be placed. */
public enum CommitMode {
  /** They are placed. */
  INCREMENTAL,
  /** None is. */
  GANG
}
