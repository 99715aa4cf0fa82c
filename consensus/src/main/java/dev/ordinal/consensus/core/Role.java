package dev.ordinal.consensus.core;

import org.jspecify.annotations.Nullable;

/** The current role of a replica, with the state that only this role needs. */
sealed interface Role {
  /** Stands for no member. */
  int NOBODY = 0;

  /** {@code leader} is 0 if none is known. */
  record Following(int leader) implements Role {}

  /** A pre-candidate: it runs a pre-vote. */
  record PreVoting(PreVote preVote) implements Role {}

  record Campaigning(Candidacy candidacy) implements Role {}

  /**
   * Leads the new configuration once {@code group}, the write that installs it, is durable. Without
   * that wait, a restarted replica could enter the configuration again and lead the same ballot
   * twice.
   */
  record Starting(Proposer proposer, long group) implements Role {}

  record Leading(Proposer proposer) implements Role {}

  /** The proposer for clients' requests; null unless this replica is leading or about to. */
  default @Nullable Proposer proposer() {
    return switch (this) {
      case Starting(Proposer proposer, long _) -> proposer;
      case Leading(Proposer proposer) -> proposer;
      case Following _, PreVoting _, Campaigning _ -> null;
    };
  }

  /** The known leader from the point of view of {@code self}; 0 if there is none. */
  default int leader(int self) {
    return switch (this) {
      case Following(int leader) -> leader;
      case Leading _ -> self;
      case PreVoting _, Campaigning _, Starting _ -> NOBODY;
    };
  }

  default ReplicaView.Role shown() {
    return switch (this) {
      case Following _ -> ReplicaView.Role.FOLLOWER;
      case PreVoting _, Campaigning _, Starting _ -> ReplicaView.Role.CANDIDATE;
      case Leading _ -> ReplicaView.Role.LEADER;
    };
  }
}
