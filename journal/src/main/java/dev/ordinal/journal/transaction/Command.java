package dev.ordinal.journal.transaction;

import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.settings.SettingsChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One command of the log. A slot holds a batch of them. */
public sealed interface Command {
  /** Whether its work depends on the state, and so may be far more than its size suggests. */
  default boolean canAmplify() {
    return switch (this) {
      case Submit submit -> submit.transaction().canAmplify();
      case Judged judged -> judged.command().canAmplify();
      case Stamped stamped -> stamped.command().canAmplify();
      case RevokeLease _, Tick _, Retain _, Configure _ -> true;
      case OpenSession _, CloseSession _, GrantLease _, KeepAlive _, Barrier _, Malformed _ ->
          false;
    };
  }

  /** Whether it may visit or change any number of keys. */
  default boolean isOpenEnded() {
    return switch (this) {
      case Submit submit -> submit.transaction().isOpenEnded();
      case Judged judged -> judged.command().isOpenEnded();
      case Stamped stamped -> stamped.command().isOpenEnded();
      case RevokeLease _, Tick _ -> true;
      case Retain _,
          Configure _,
          OpenSession _,
          CloseSession _,
          GrantLease _,
          KeepAlive _,
          Barrier _,
          Malformed _ ->
          false;
    };
  }

  /** How many keys it writes or tests at most, unless it {@linkplain #canAmplify can amplify}. */
  default int namedKeys() {
    return switch (this) {
      case Submit submit -> submit.transaction().namedKeys();
      case Judged judged -> judged.command().namedKeys();
      case Stamped stamped -> stamped.command().namedKeys();
      case RevokeLease _,
          Tick _,
          Retain _,
          Configure _,
          OpenSession _,
          CloseSession _,
          GrantLease _,
          KeepAlive _,
          Barrier _,
          Malformed _ ->
          0;
    };
  }

  /**
   * A transaction. The groups that its policy accepts commit atomically.
   *
   * @param judgedAt the order ID of the access rules that authorized it; 0 if access control was
   *     off
   * @param owner of the leases that it makes for a time to live, see {@link Ownership}
   */
  record Submit(Transaction transaction, long judgedAt, long owner) implements Command {
    /** The {@code judgedAt} of the store's own transactions, which need no authorization. */
    public static final long BY_THE_STORE = Long.MAX_VALUE;

    public Submit {
      Numbers.requireNatural("an order ID", judgedAt);
    }

    public Submit(Transaction transaction, long judgedAt) {
      this(transaction, judgedAt, Ownership.NOBODY);
    }

    public Submit(Transaction transaction) {
      this(transaction, 0);
    }
  }

  /**
   * Any other command that was authorized by the access rules at order ID {@code at}. Like {@link
   * Submit}, it has no effect if they have changed since.
   */
  record Judged(Command command, long at) implements Command {
    public Judged {
      Numbers.requireWithin("an order ID", at, 1, Long.MAX_VALUE);
    }
  }

  /**
   * The first command of a proposal. {@code stamp} applies to it and to the {@code following}
   * commands, so a batch of transactions carries the time and the caller once.
   */
  record Stamped(Command command, Stamp stamp, int following) implements Command {
    public Stamped {
      Numbers.requireNatural("a count of commands", following);
    }
  }

  /**
   * Opens a session, or finds the one that was opened with the same nonce.
   *
   * @param ttlMillis how long the session lives after its last use, in replicated time
   * @param nonce chosen by the client at random
   */
  record OpenSession(long ttlMillis, String name, long nonce) implements Command {
    public OpenSession {
      Numbers.requireTtl(ttlMillis);
    }
  }

  record CloseSession(long session) implements Command {}

  /** Changes the retention of history. */
  record Retain(RetentionChange change) implements Command {}

  /** Changes a replicated setting. */
  record Configure(SettingsChange change) implements Command {}

  /**
   * Makes a lease, or renews the one that was made under the same number.
   *
   * @param lease chosen by the client at random
   * @param ttlMillis how long it lives after its last renewal, in replicated time
   * @param onlyIfNew leaves an existing lease as it is, as etcd does. Such a lease may also last as
   *     long as in etcd
   */
  record GrantLease(long lease, long ttlMillis, boolean onlyIfNew) implements Command {
    public GrantLease {
      Numbers.requireWithin("a lease", lease, 1, Long.MAX_VALUE);
      long longest = onlyIfNew ? Limits.LONG_TTL_MILLIS_MAX : Limits.TTL_MILLIS_MAX;
      Numbers.requireWithin("ttl_millis", ttlMillis, 1, longest);
    }

    public GrantLease(long lease, long ttlMillis) {
      this(lease, ttlMillis, false);
    }
  }

  /** Ends a lease, and its keys with it. */
  record RevokeLease(long lease) implements Command {}

  /** Renews many leases and sessions at once. */
  record KeepAlive(List<Long> leases, List<Long> sessions) implements Command {
    public KeepAlive {
      leases = List.copyOf(leases);
      sessions = List.copyOf(sessions);
    }
  }

  /**
   * The leader has measured that {@code elapsedMillis} have passed since the slot {@code since},
   * which was its last tick or the barrier of its leadership. Counts only if no tick or barrier
   * came in between, see {@code Clock}.
   *
   * @param graceMillis nothing expires for this long after the tick
   */
  record Tick(long since, long elapsedMillis, long graceMillis) implements Command {
    /** One day. The clock of a store that was idle for longer loses the rest. */
    public static final long ELAPSED_MILLIS_MAX = 86_400_000;

    public static final long GRACE_MILLIS_MAX = 60_000;

    public Tick {
      Numbers.requireNatural("a slot", since);
      Numbers.requireWithin("elapsed_millis", elapsedMillis, 0, ELAPSED_MILLIS_MAX);
      Numbers.requireWithin("grace_millis", graceMillis, 0, GRACE_MILLIS_MAX);
    }
  }

  /** Marks a new leader, and fences earlier leaders' ticks. It has no encoding in the log. */
  record Barrier() implements Command {}

  /**
   * A command that cannot be decoded or exceeds a limit. The reason enters the digest, so it must
   * be equal on all replicas and independent of the locale.
   *
   * @param breach the exceeded limit, if that is the reason
   */
  record Malformed(String reason, Limits.@Nullable Breach breach) implements Command {
    public Malformed(String reason) {
      this(reason, null);
    }

    public Malformed(Limits.Breach breach) {
      this(breach.toString(), breach);
    }
  }
}
