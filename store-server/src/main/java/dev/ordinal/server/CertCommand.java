package dev.ordinal.server;

import dev.ordinal.common.Printable;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.certificate.CertificateSubject;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes certificates for the nodes and clients of a store. */
@Command(
    name = "cert",
    description = {
      "Makes certificates for the nodes and clients of a store, each in one file for --tls-cert.",
      "The first run also creates the certificate authority (CA) that signs them."
    },
    mixinStandardHelpOptions = true)
final class CertCommand implements Runnable {
  private static final int PORT = 1;

  /** A portable file name that needs no quoting. */
  private static final Pattern CLIENT = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

  @Parameters(
      arity = "0..*",
      paramLabel = "HOST[,HOST...]",
      description =
          "The nodes, each with all host names and IP addresses that others use to reach it.")
  private List<String> nodes = List.of();

  @Option(
      names = "--client",
      split = ",",
      paramLabel = "NAME",
      description = "The clients. Each name becomes an identity in the access rules.")
  private List<String> clients = List.of();

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description = "The directory for the CA and the certificates (default: ${DEFAULT-VALUE}).")
  private Path dir = Path.of("certs");

  @Within(min = 1, max = 3650)
  @Option(
      names = "--days",
      paramLabel = "DAYS",
      converter = Grammar.Days.class,
      description = "How long the certificates are valid (default: ${DEFAULT-VALUE}).")
  private int days = 365;

  @Option(names = "--replace", description = "Overwrite existing certificates. The CA is kept.")
  private boolean replace;

  @Override
  public void run() {
    List<CertificateSubject> holders = holders();
    for (CertificateSubject holder : holders) {
      Path file = CertificateFolder.file(dir, holder);
      if (!replace && Files.exists(file)) {
        throw new ConfigRefused("%s already exists; --replace overwrites it".formatted(file));
      }
    }
    CertificateFolder folder;
    try {
      folder = CertificateFolder.open(dir);
    } catch (IllegalArgumentException e) {
      throw new ConfigRefused(e.getMessage());
    }
    for (CertificateSubject holder : holders) {
      tell(holder, folder.issue(holder, Duration.ofDays(days)));
    }
    System.out.printf(
        "%s signs others: keep it secret, and on no node%n",
        Printable.of(dir.resolve(CertificateFolder.AUTHORITY_KEY).toString()));
  }

  private void tell(CertificateSubject holder, X509Certificate made) {
    System.out.printf(
        "%s for the %s %s, until %s%n",
        Printable.of(CertificateFolder.file(dir, holder).toString()),
        holder.getClass().getSimpleName().toLowerCase(Locale.ROOT),
        holder.name(),
        made.getNotAfter().toInstant().atZone(ZoneOffset.UTC).toLocalDate());
  }

  private List<CertificateSubject> holders() {
    List<CertificateSubject> holders = new ArrayList<>();
    for (String node : nodes) {
      List<String> hosts = List.of(node.split(",", -1));
      hosts.forEach(CertCommand::checkHost);
      holders.add(new CertificateSubject.Node(hosts));
    }
    for (String client : clients) {
      if (!CLIENT.matcher(client).matches() || client.equals("ca")) {
        throw new ConfigRefused(
            "--client: a name has up to 64 letters, digits, '.', '_', '@' and '-', and is not"
                + " 'ca'; was '%s'".formatted(client));
      }
      holders.add(new CertificateSubject.Client(client));
    }
    if (holders.isEmpty()) {
      throw new ConfigRefused(
          "no node or client was given: name the hosts of the nodes, as in './ordinal"
              + " cert 10.0.0.1 10.0.0.2 10.0.0.3 --client admin'");
    }
    return holders;
  }

  private static void checkHost(String host) {
    if (host.isBlank() || host.contains("/") || !new HostPort(host, PORT).isDiallable()) {
      throw new ConfigRefused(
          "a host is an IP address or a name of letters, digits, '-' and '.', without a port; was"
              + " '%s'".formatted(host));
    }
  }
}
