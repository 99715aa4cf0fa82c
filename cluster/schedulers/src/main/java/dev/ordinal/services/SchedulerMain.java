package dev.ordinal.services;

import dev.ordinal.manager.program.ListenAddress;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.program.RealmOptions;
import dev.ordinal.services.dns.DnsServer;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code scheduler}: keeps services running until it is interrupted. */
@Command(
    name = "ordinal scheduler",
    description = {
      "Keeps the tasks of services running. It needs the store, not a cluster manager.",
      "Run as many as you like; no task is started twice."
    })
public final class SchedulerMain extends Verb {
  @Mixin private StoreOptions store = new StoreOptions();
  @Mixin private RealmOptions realm = new RealmOptions();

  @Within(min = 0)
  @Option(
      names = "--healthy-after",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description =
          "How long a task without a health check must run to count as healthy; only then may"
              + " older ones stop for it (default: ${DEFAULT-VALUE}).")
  private int healthyAfterSeconds = 40;

  @Within(min = 0)
  @Option(
      names = "--drain",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description =
          "How long a task behind a load balancer may finish its requests before it is"
              + " stopped, unless its service has the tag ordinal:drain"
              + " (default: ${DEFAULT-VALUE}).")
  private int drainSeconds = 30;

  @Option(
      names = "--dns",
      paramLabel = "HOST:PORT",
      converter = ListenAddress.class,
      description =
          "Publishes the targets of services by DNS at this address, as SERVICE.CLUSTER.DOMAIN: A,"
              + " AAAA and SRV records, over UDP and TCP. Default: no DNS.")
  private @Nullable InetSocketAddress dns;

  @Option(
      names = "--domain",
      paramLabel = "DOMAIN",
      description = "The domain of these names (default: ${DEFAULT-VALUE}).")
  private String domain = DnsServer.DOMAIN;

  private SchedulerMain() {}

  public static void main(String[] arguments) {
    FatalErrors.endTheProcess();
    System.exit(CommandLines.of(new SchedulerMain(), new PlainErrors()).execute(arguments));
  }

  @Override
  public Integer call() throws InterruptedException, IOException {
    ServiceScheduler.Pace pace =
        new ServiceScheduler.Pace(
            Duration.ofSeconds(healthyAfterSeconds), Duration.ofSeconds(drainSeconds));
    ServiceScheduler scheduler = ServiceScheduler.start(store.addresses(), realm.realm(), pace);
    try (scheduler) {
      if (dns != null) {
        DnsServer names = DnsServer.start(dns, domain, scheduler::latest);
        System.out.printf("answers for SERVICE.CLUSTER.%s at port %d%n", domain, names.port());
      }
      return serve("keeps services running", scheduler::close);
    }
  }
}
