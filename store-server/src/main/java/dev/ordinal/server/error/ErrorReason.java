package dev.ordinal.server.error;

import com.google.rpc.Code;
import java.util.Set;

/**
 * Every reason for which a request can fail. Clients match on the name, so it never changes. The
 * table in docs/reference/errors.md is generated from these constants.
 */
public enum ErrorReason {
  CONFLICT(
      Code.ABORTED,
      "Something that the transaction read has changed. This reason wins if guards failed"
          + " too.",
      "Read again at current_order or later, and decide anew.",
      "Conflict"),
  VIOLATION(
      Code.FAILED_PRECONDITION,
      "A guard or a counter's bound does not hold.",
      "Retry when the state has changed.",
      "Violation"),
  NOT_RETAINED(
      Code.OUT_OF_RANGE,
      "The order ID is below the floor. For a commit, its snapshot is below the horizon, in"
          + " the future, or from another history. For a hold, it may also be in the future.",
      "Take a new snapshot, or ask for an order ID from the floor on.",
      "Retained"),
  BEYOND_HEAD(
      Code.OUT_OF_RANGE,
      "A read or subscription names an order ID that does not exist yet.",
      "Ask for the current order ID.",
      "Retained"),
  NOT_LEADER(
      Code.UNAVAILABLE,
      "Another replica leads, or none does.",
      "Retry at the replica that the hint names.",
      "NotLeader, RetryInfo"),
  REPLICA_BEHIND(
      Code.UNAVAILABLE,
      "This replica did not apply in time what the read must see.",
      "Retry at the leader, or later.",
      "Lag"),
  REPLICA_STALLED(
      Code.UNAVAILABLE,
      "This replica has no leader, or does not apply new commits, so it serves no streams.",
      "Resume at another replica.",
      ""),
  NOT_CONFIRMED(
      Code.UNAVAILABLE,
      "No leader confirmed the read index in time.",
      "Retry at another replica, or later.",
      "NotConfirmed"),
  HISTORY_REPLACED(
      Code.UNAVAILABLE,
      "The header ordinal-history names a history that has replaced this replica's.",
      "Retry at another replica. Stop this one: the store was recovered without it.",
      ""),
  WRONG_STORE(
      Code.UNAVAILABLE,
      "The header ordinal-store names another store. This attempt had no effect.",
      "Retry at another replica. Correct the address that has led here.",
      ""),
  OVERLOADED(
      Code.RESOURCE_EXHAUSTED,
      "A queue is full, or the turn would have come too late. This attempt had no effect.",
      "Retry after a pause.",
      "Overloaded, RetryInfo"),
  STORE_FULL(
      Code.RESOURCE_EXHAUSTED,
      "The store has reached its disk quota. This attempt had no effect. On a CommitStream,"
          + " the reply has store_full set.",
      "Retry when an operator has freed space.",
      "Overloaded, RetryInfo"),
  UNDETERMINED(
      Code.FAILED_PRECONDITION,
      "The leader lost its role during the write, which may or may not take effect.",
      "Send it again with the same session and sequence. It is not refused.",
      "OutcomeUnknown; RetryInfo for a transaction with a session"),
  SESSION_UNKNOWN(
      Code.FAILED_PRECONDITION,
      "The session has ended, so an earlier attempt may have taken effect.",
      "Read the state, then decide whether to repeat.",
      "OutcomeUnknown"),
  SEQUENCE_FORGOTTEN(
      Code.FAILED_PRECONDITION,
      "The session has discarded the outcome, so an earlier attempt may have taken effect.",
      "Read the state, then decide whether to repeat.",
      "OutcomeUnknown"),
  LEASE_UNKNOWN(
      Code.NOT_FOUND,
      "The lease has expired, was revoked, or never existed.",
      "Grant a new lease.",
      ""),
  LEASES_FULL(
      Code.RESOURCE_EXHAUSTED,
      "The store has as many leases as it allows.",
      "Retry when some have ended.",
      ""),
  TOO_MANY_HOLDS(
      Code.FAILED_PRECONDITION, "The store has as many holds as it allows.", "Release one.", ""),
  BACKUP_NOT_CONTINUED(
      Code.FAILED_PRECONDITION,
      "The store does not continue the backup: it was formatted again or rolled back.",
      "Restore the backup, or save this store in a new destination.",
      ""),
  BACKUP_PROGRAM_TOO_OLD(
      Code.FAILED_PRECONDITION,
      "The backup program is older than version 0.9.",
      "Upgrade the backup program. It continues the same backup.",
      ""),
  NODE_NOT_CONNECTED(
      Code.FAILED_PRECONDITION,
      "The node has not connected to the leader.",
      "Start the node with --join.",
      ""),
  NODE_NOT_READY(
      Code.FAILED_PRECONDITION,
      "The node would vote, but has not caught up.",
      "Wait until it has.",
      ""),
  NOT_A_MEMBER(
      Code.FAILED_PRECONDITION,
      "The node is not a member.",
      "Check its ID with 'ordinal member list'.",
      ""),
  WRONG_ROLE(
      Code.FAILED_PRECONDITION,
      "The member has another role than the change needs.",
      "Check its role with 'ordinal member list'.",
      ""),
  OTHER_DISK(
      Code.FAILED_PRECONDITION,
      "A node with this ID is connected, but not with the member's data directory.",
      "Use 'ordinal member replace'.",
      ""),
  OTHER_NAME(
      Code.FAILED_PRECONDITION,
      "The certificate of the joining node has another name than expected.",
      "Check the node, and give its name with --name.",
      ""),
  LAST_VOTER(
      Code.FAILED_PRECONDITION, "The change would leave no voter.", "Add another voter first.", ""),
  TOO_MANY_MEMBERS(
      Code.FAILED_PRECONDITION,
      "The change would exceed the limit of members or voters.",
      "Remove or demote one first.",
      ""),
  NO_QUORUM_LEFT(
      Code.FAILED_PRECONDITION,
      "Too few voters of the new configuration are ready to form a quorum.",
      "Start or repair the members that the message names.",
      ""),
  NOT_TRANSFERRED(
      Code.FAILED_PRECONDITION,
      "The chosen voter did not take over as leader.",
      "Check that it runs and has caught up.",
      ""),
  SEVERAL_APPLICANTS(
      Code.FAILED_PRECONDITION,
      "Several nodes wait for admission with this ID.",
      "Stop the others, or choose one with --name.",
      ""),
  TOO_MANY_GUESTS(
      Code.FAILED_PRECONDITION,
      "Too many nodes are admitted that are not members yet.",
      "Add or remove some of them.",
      ""),
  CHANGE_IN_PROGRESS(
      Code.UNAVAILABLE,
      "Another membership change is running.",
      "Retry after a pause.",
      "RetryInfo"),
  CHANGE_UNDETERMINED(
      Code.UNAVAILABLE,
      "The leader lost its role during the membership change.",
      "Repeat the change.",
      "RetryInfo"),
  LEADER_IS_NEW(
      Code.UNAVAILABLE,
      "The leader does not know the members' progress yet.",
      "Retry after a pause.",
      "RetryInfo"),
  NODE_CATCHING_UP(
      Code.UNAVAILABLE,
      "The admitted node is still catching up.",
      "Retry after a pause.",
      "RetryInfo"),
  NO_IDENTITY(
      Code.UNAUTHENTICATED,
      "Access control is on, and the call has no certificate or token.",
      "Send one.",
      ""),
  BAD_CERTIFICATE(
      Code.UNAUTHENTICATED,
      "The store refuses the caller's certificate.",
      "Correct what the message names.",
      ""),
  BAD_TOKEN(Code.UNAUTHENTICATED, "The token is invalid.", "Correct what the message names.", ""),
  EXPIRED(
      Code.UNAUTHENTICATED,
      "The certificate or token has expired, or the token's signing key was removed.",
      "Renew it. A renewed certificate needs a new connection.",
      ""),
  DENIED(
      Code.PERMISSION_DENIED,
      "The caller lacks a right, or writes the store's own keys.",
      "Ask for the right; 'ordinal access grant' gives it.",
      ""),
  SHARE_EXHAUSTED(
      Code.RESOURCE_EXHAUSTED,
      "The identity has reached one of its quotas.",
      "Retry when some have ended.",
      "RetryInfo for connections, calls and subscriptions"),
  RULES_CHANGED(
      Code.RESOURCE_EXHAUSTED,
      "The access rules changed during the request, or the first rules are not there yet.",
      "Retry after a pause.",
      "Overloaded, RetryInfo"),
  NO_ADMINISTRATOR(
      Code.FAILED_PRECONDITION,
      "The change would remove the last administrator.",
      "Name another administrator first.",
      ""),
  RIGHT_REMAINS(
      Code.FAILED_PRECONDITION,
      "Other rules still grant a right that the change revokes.",
      "Revoke those too, or use force.",
      ""),
  NO_SUCH_RULE(
      Code.FAILED_PRECONDITION,
      "A strict change removes a rule that neither exists nor was removed lately.",
      "Check its spelling with 'ordinal access list'.",
      ""),
  TOO_MANY_RULES(
      Code.FAILED_PRECONDITION,
      "The administrator of a prefix would exceed the limit of rules.",
      "Revoke some first.",
      ""),
  OLDER_NODES(
      Code.FAILED_PRECONDITION,
      "The request needs a feature level that older or absent nodes hold back.",
      "Upgrade and start these nodes, or remove them.",
      ""),
  LIMIT_EXCEEDED(
      Code.INVALID_ARGUMENT,
      "The request exceeds a limit.",
      "Send a smaller request.",
      "LimitExceeded"),
  MALFORMED(
      Code.INVALID_ARGUMENT,
      "The request is invalid; the message says why.",
      "Correct the request.",
      ""),
  KEYS_OR_RANGE(
      Code.INVALID_ARGUMENT,
      "A read names both keys and a range, or neither.",
      "Name one of the two.",
      ""),
  RANGE_INVERTED(
      Code.INVALID_ARGUMENT, "A range does not end after its start.", "Correct the range.", ""),
  EMPTY_KEY(Code.INVALID_ARGUMENT, "A key has no bytes.", "Correct the key.", ""),
  ORDER_ID_OUT_OF_RANGE(
      Code.INVALID_ARGUMENT, "An order ID is above 2^63 - 1.", "Correct the order ID.", ""),
  CONTINUATION_WITHOUT_AT(
      Code.INVALID_ARGUMENT,
      "A read continues an earlier page, but names no order ID.",
      "Set at to the order ID of the first page.",
      ""),
  TURN_WITHOUT_KEY(
      Code.INVALID_ARGUMENT,
      "A read that queues for a contended key must include that key, name at most 16 keys,"
          + " and not set at.",
      "Correct the read.",
      ""),
  UNEXPECTED(
      Code.INTERNAL, "The server has a bug.", "Report it, with the log of that replica.", "");

  private static final Set<ErrorReason> OUTCOME_UNKNOWN =
      Set.of(
          UNDETERMINED,
          SESSION_UNKNOWN,
          SEQUENCE_FORGOTTEN,
          CHANGE_UNDETERMINED,
          NOT_TRANSFERRED,
          UNEXPECTED);

  private final Code code;
  private final String meaning;
  private final String remedy;
  private final String details;

  ErrorReason(Code code, String meaning, String remedy, String details) {
    this.code = code;
    this.meaning = meaning;
    this.remedy = remedy;
    this.details = details;
  }

  /** The canonical error code. It does not tell whether a write took effect. */
  public Code code() {
    return code;
  }

  /** Whether a write that fails for this reason may have taken effect, or may still do so. */
  public boolean isOutcomeUnknown() {
    return OUTCOME_UNKNOWN.contains(this);
  }

  public String meaning() {
    return meaning;
  }

  /** What the caller should do. */
  public String remedy() {
    return remedy;
  }

  /** The names of the detail messages that the error carries; empty if it has none. */
  public String details() {
    return details;
  }
}
