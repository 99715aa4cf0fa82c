package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.RetainedRange;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.admin.RetentionPolicy;
import dev.ordinal.client.admin.RetentionStatus;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Extent;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal journal}: the transactions themselves, as they stand in the journal. */
@Command(
    name = "journal",
    description = "Lists committed transactions in order, with their session and their changes.")
public final class JournalVerb extends StoreVerb {
  private static final long MIB = 1L << 20;
  private static final long QUOTA_MIB_MIN = 16;

  @Within(min = 0)
  @Option(
      names = "--after",
      paramLabel = "ORDER",
      description =
          "Start with the transaction after this order ID. Default: the last --count ones.")
  private @Nullable Long after;

  @Within(min = 1)
  @Option(
      names = "--count",
      paramLabel = "N",
      description = "How many transactions" + Extent.LIMIT_HELP)
  private long count = 10;

  @Option(
      names = "--follow",
      description =
          "Keep printing new transactions as they commit. Without --after, begin with the last"
              + " 10, or --count.")
  private boolean follow;

  @Option(
      names = "--prefix",
      paramLabel = "PREFIX",
      description =
          "Only changes under this prefix; can be repeated. Without --after, those among the"
              + " last --count transactions of the store.")
  private List<String> prefixes = List.of();

  @Override
  ExitCode run(OrdinalClient client, Printer out) throws InterruptedException {
    Snapshot now = client.snapshot();
    long most = follow ? count : Extent.of(out.isJson()).limit(spec(), "--count", count);
    RecordLines lines =
        follow
            ? new RecordLines(
                out, store::say, RecordLines::description, Long.MAX_VALUE, RecordLines.FOR_EVER)
            : new RecordLines(out, store::say, RecordLines::description, most, now.order());
    if (after != null) {
      lines.follow(client, now.history(), OrderId.of(after), prefixes);
    } else {
      last(most, client, now, lines);
    }
    return ExitCode.OK;
  }

  /** Prints the last ones, or as many of them as are retained. */
  private void last(long most, OrdinalClient client, Snapshot now, RecordLines lines)
      throws InterruptedException {
    OrderId start = OrderId.of(Math.max(0, now.order().value() - most));
    try {
      lines.follow(client, now.history(), start, prefixes);
    } catch (OrdinalException trimmed) {
      // After the first line, a jump to the floor would leave a gap.
      RetainedRange retained =
          trimmed
              .retained()
              .filter(_ -> trimmed.newHistory().isEmpty() && lines.isUntouched())
              .orElseThrow(() -> trimmed);
      lines.follow(client, now.history(), retained.floor(), prefixes);
    }
  }

  @Command(
      name = "floor",
      mixinStandardHelpOptions = true,
      description =
          "Shows the oldest order ID that can be read at, the policy, the holds, and how"
              + " far each replica has garbage-collected.")
  int floor(
      @Mixin Store store,
      @Within(min = 0)
          @Option(
              names = "--set",
              paramLabel = "ORDER",
              converter = LastOrder.class,
              description =
                  "First raise the floor to this order ID, or as far as holds allow."
                      + " 'last' drops all history, which frees its disk space.")
          @Nullable Long wanted) {
    return store.run((client, out) -> {
      if (wanted != null) {
        RetainedRange kept = client.admin().retention().moveFloor(OrderId.of(wanted)).range();
        if (kept.floor().value() < (wanted == LastOrder.VALUE ? kept.current().value() : wanted)) {
          store.say(
              "the floor is %s: a hold or the last order ID keeps it".formatted(kept.floor()));
        }
      }
      return RetentionView.show(client, out);
    });
  }

  /** Reads the word {@code last} as an order ID that no floor reaches. */
  static final class LastOrder implements ITypeConverter<Long> {
    static final long VALUE = Long.MAX_VALUE;

    @Override
    public Long convert(String word) {
      return word.equals("last") ? VALUE : CommandLines.longOf(word);
    }
  }

  @Command(
      name = "quota",
      mixinStandardHelpOptions = true,
      description = {
        "Shows how full the store is, and sets its quota.",
        "A full store refuses writes that add data.",
        "By default the smallest disk of the members gives the quota."
      })
  int quota(
      @Mixin Store store,
      @Within(min = 0, max = Long.MAX_VALUE / MIB)
          @Option(
              names = "--mib",
              paramLabel = "MIB",
              converter = Grammar.LongMebibytes.class,
              description =
                  "The limit for the state on each disk, in MiB: 16 or more."
                      + " 0: only the disks limit it.")
          @Nullable Long mebibytes) {
    if (mebibytes != null && mebibytes != 0 && mebibytes < QUOTA_MIB_MIN) {
      throw store.usage(
          "--mib must be 0 or at least %d, was %d".formatted(QUOTA_MIB_MIN, mebibytes));
    }
    Long bytes = mebibytes == null ? null : mebibytes * MIB;
    return store.run((client, out) -> SpaceView.setAndShow(client, out, store, bytes));
  }

  @Command(
      name = "retention",
      mixinStandardHelpOptions = true,
      description =
          "Sets how much history is retained. History beyond any limit is removed. 0 is no"
              + " limit; a limit that is not given stays as it is.")
  int retention(
      @Mixin Store store,
      @Within(min = 0)
          @Option(
              names = "--orders",
              paramLabel = "N",
              description = "Retain at most N transactions.")
          @Nullable Long orders,
      @Within(min = 0, max = Long.MAX_VALUE / MIB)
          @Option(
              names = "--mib",
              paramLabel = "MIB",
              converter = Grammar.LongMebibytes.class,
              description = "Retain at most this size of written keys and values.")
          @Nullable Long mebibytes,
      @Within(min = 0, max = Long.MAX_VALUE / 1000)
          @Option(
              names = "--seconds",
              paramLabel = "SECONDS",
              converter = Grammar.LongSeconds.class,
              description = "Retain at most this much replicated time.")
          @Nullable Long seconds) {
    return store.run((client, out) -> {
      if (orders != null || mebibytes != null || seconds != null) {
        RetentionPolicy present = client.admin().retention().status().policy();
        RetentionPolicy changed =
            new RetentionPolicy(
                orders == null ? present.ordersMax() : orders,
                mebibytes == null ? present.bytesMax() : mebibytes * MIB,
                seconds == null ? present.ageMax() : Duration.ofSeconds(seconds));
        var _ = client.admin().retention().setPolicy(changed);
      }
      return RetentionView.show(client, out);
    });
  }

  @Command(
      name = "hold",
      mixinStandardHelpOptions = true,
      description = {
        "Keeps the state at an order ID and the records after it: the floor does not pass a hold.",
        "A hold with the same name is replaced, which renews it."
      })
  int hold(
      @Mixin Store store,
      @Parameters(paramLabel = "NAME", description = "The hold's name: 1 to 128 bytes.")
          String name,
      @Within(min = 0)
          @Option(
              names = "--at",
              paramLabel = "ORDER",
              description = "From the floor to the last order ID. Default: the last one.")
          @Nullable Long order,
      @Within(min = 0, max = Long.MAX_VALUE / 1000)
          @Option(
              names = "--lease",
              paramLabel = "SECONDS",
              converter = Grammar.LongSeconds.class,
              defaultValue = "0",
              description = "The hold expires after this time. Default: it stays until released.")
          long leaseSeconds) {
    return store.run((client, out) -> {
      OrderId held = order == null ? client.snapshot().order() : OrderId.of(order);
      var _ = client.admin().retention().hold(name, held, Duration.ofSeconds(leaseSeconds));
      return RetentionView.show(client, out);
    });
  }

  @Command(
      name = "release",
      mixinStandardHelpOptions = true,
      description = "Releases a hold. A missing hold is not an error.")
  int release(
      @Mixin Store store,
      @Parameters(paramLabel = "NAME", description = "The hold's name.") String name) {
    return store.run((client, out) -> {
      OrderId _ = client.snapshot().order(); // The replica that is asked next has then caught up.
      List<String> held =
          client.admin().retention().status().holds().stream()
              .map(RetentionStatus.Hold::name)
              .toList();
      var _ = client.admin().retention().release(name);
      if (!held.contains(name)) {
        Optional<String> meant = HoldNames.meant(name, held);
        store.say(
            "there is no hold '%s'%s"
                .formatted(name, meant.map(" (did you mean '%s'?)"::formatted).orElse("")));
      }
      return RetentionView.show(client, out);
    });
  }
}
