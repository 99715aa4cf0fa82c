package dev.ordinal.bench.faults;

import com.google.errorprone.annotations.FormatMethod;
import java.io.IOException;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A row of the benchmark: clients that stay within the store's limits, but take all they can. */
enum Neighbour implements Row {
  BULK_LOAD(BulkLoad::new),
  OVERLOAD(Overload::new),
  LARGE_VALUES(LargeValues::new),
  LARGE_DELETION(LargeDeletion::new),
  LEASE_STORM(LeaseStorm::new),
  TLS_FAILOVER(TlsFailover::new);

  @SuppressWarnings("ImmutableEnumChecker") // Constructors have no state.
  private final Function<Crowd, Load> load;

  /** One run of a row. */
  interface Load {
    /** Does the work during which pauses do not count yet. */
    void prepare() throws IOException, InterruptedException;

    /** Returns when the load is over. */
    Work run() throws InterruptedException;
  }

  /**
   * What the neighbours have achieved.
   *
   * @param transactionSeconds the time of one of their large transactions alone; null if they have
   *     none
   */
  record Work(String summary, @Nullable Double transactionSeconds) {
    @FormatMethod
    static Work of(String format, Object... figures) {
      return new Work(String.format(Locale.ROOT, format, figures), null);
    }

    Work withTransaction(double seconds) {
      return new Work(summary, seconds);
    }
  }

  Neighbour(Function<Crowd, Load> load) {
    this.load = load;
  }

  boolean usesTls() {
    return this == TLS_FAILOVER;
  }

  Load by(Crowd crowd) {
    return load.apply(crowd);
  }
}
