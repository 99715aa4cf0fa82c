package dev.ordinal.manager.dns;

import dev.ordinal.manager.model.Target;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * The zone of services (RFC 1035; SRV: RFC 2782). The name of a service is {@code
 * SERVICE.CLUSTER.DOMAIN}, with or without the prefix {@code _ANY._tcp.} that clients of SRV
 * records use. If {@code ANY} is the name or container port of one of several load balancers, the
 * answer has the ports for that one.
 */
public final class ServiceNames {
  /** The default domain of services. */
  public static final String DOMAIN = "ordinal.internal";

  /** How long answers may be cached. Tasks that are removed keep answering for longer. */
  static final long TTL_SECONDS = 2;

  /** What the records of one answer may take, so that it fits into a message of 65,535 bytes. */
  private static final int RECORDS_BYTES_MAX = 64_000;

  /** An AAAA record with a compressed name; an SRV record takes less, without its target. */
  private static final int RECORD_BYTES = 28;

  /** A name has at most 255 bytes; service, cluster and task need the rest. */
  private static final int DOMAIN_BYTES_MAX = 80;

  private static final long SERIAL_MASK = 0xFFFF_FFFFL;

  private final Name domain;
  private final Name server;

  /** The services at one moment. Names are compared without case. */
  public interface Services {
    /** The serial number of the zone. */
    long serial();

    boolean hasCluster(String name);

    /** Returns the targets of each active service with this name. */
    List<List<Target>> targets(String cluster, String service);
  }

  /**
   * @param domain such as {@code ordinal.internal}
   * @throws IllegalArgumentException if it is not valid
   */
  public ServiceNames(String domain) {
    try {
      this.domain = Name.fromString(domain, Name.root);
    } catch (TextParseException malformed) {
      throw new IllegalArgumentException("'%s' is not a valid domain".formatted(domain), malformed);
    }
    if (this.domain.length() > DOMAIN_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a domain has at most %d letters, '%s' has more".formatted(DOMAIN_BYTES_MAX, domain));
    }
    this.server = within("ns", this.domain);
  }

  /**
   * Fills {@code answer} with the result of the question {@code asked}.
   *
   * @param own returns the address at which the client reaches this server
   */
  public void answer(Record asked, Message answer, Services seen, Supplier<InetAddress> own) {
    Name name = asked.getName();
    int type = asked.getType();
    boolean isInternet = asked.getDClass() == DClass.IN || asked.getDClass() == DClass.ANY;
    if (!name.subdomain(domain) || !isInternet || type == Type.AXFR || type == Type.IXFR) {
      answer.getHeader().setRcode(Rcode.REFUSED);
      return;
    }
    answer.getHeader().setFlag(Flags.AA);
    if (name.equals(domain)) {
      addApex(type, answer, seen, own);
    } else if (name.equals(server)) {
      addAddresses(asked, List.of(new Reached(server, own.get(), 0)), answer);
    } else {
      find(name, seen)
          .ifPresentOrElse(
              reached -> addTargets(asked, reached, answer),
              () -> answer.getHeader().setRcode(Rcode.NXDOMAIN));
    }
    if (answer.getSection(Section.ANSWER).isEmpty()) {
      answer.addRecord(authority(seen), Section.AUTHORITY);
    }
  }

  /** Fills {@code answer} for a name outside the zone that has these targets. */
  public static void answerWith(List<Target> targets, Record asked, Message answer) {
    answer.getHeader().setFlag(Flags.AA);
    addTargets(asked, reached(asked.getName(), targets, ""), answer);
  }

  private void addApex(int type, Message answer, Services seen, Supplier<InetAddress> own) {
    if (type == Type.SOA || type == Type.ANY) {
      answer.addRecord(authority(seen), Section.ANSWER);
    } else if (type == Type.NS) {
      answer.addRecord(new NSRecord(domain, DClass.IN, TTL_SECONDS, server), Section.ANSWER);
      answer.addRecord(new Reached(server, own.get(), 0).record(), Section.ADDITIONAL);
    }
  }

  private static void addTargets(Record asked, List<Reached> found, Message answer) {
    List<Reached> reached = new ArrayList<>(found);
    // Rotates the answers, for clients that always take the first one.
    Collections.rotate(reached, answer.getHeader().getID());
    if (asked.getType() != Type.SRV) {
      addAddresses(asked, reached, answer);
      return;
    }
    int nameBytes = reached.stream().mapToInt(each -> each.name().length()).max().orElse(0);
    List<Reached> served =
        reached.stream()
            .filter(each -> each.port() != 0)
            .limit(RECORDS_BYTES_MAX / (RECORD_BYTES + nameBytes))
            .toList();
    served.forEach(each -> answer.addRecord(each.service(asked.getName()), Section.ANSWER));
    addresses(served).forEach(each -> answer.addRecord(each, Section.ADDITIONAL));
  }

  private static void addAddresses(Record asked, List<Reached> reached, Message answer) {
    addresses(reached.stream().map(each -> each.as(asked.getName())).toList()).stream()
        .filter(each -> each.getType() == asked.getType() || asked.getType() == Type.ANY)
        .limit(RECORDS_BYTES_MAX / RECORD_BYTES)
        .forEach(each -> answer.addRecord(each, Section.ANSWER));
  }

  /**
   * A target with its own DNS name.
   *
   * @param name {@code TASK.SERVICE.CLUSTER.DOMAIN}; HAProxy confuses targets that share a name
   */
  private record Reached(Name name, InetAddress address, int port) {
    private Reached as(Name other) {
      return new Reached(other, address, port);
    }

    private Record service(Name service) {
      return new SRVRecord(service, DClass.IN, TTL_SECONDS, 0, 1, port, name);
    }

    private Record record() {
      return address instanceof Inet4Address
          ? new ARecord(name, DClass.IN, TTL_SECONDS, address)
          : new AAAARecord(name, DClass.IN, TTL_SECONDS, address);
    }
  }

  /** The SOA record, which says how long a negative answer may be cached (RFC 2308). */
  private Record authority(Services seen) {
    long serial = seen.serial() & SERIAL_MASK;
    return new SOARecord(
        domain,
        DClass.IN,
        TTL_SECONDS,
        server,
        within("hostmaster", domain),
        serial,
        TTL_SECONDS,
        TTL_SECONDS,
        TTL_SECONDS,
        TTL_SECONDS);
  }

  /** One record for each address. */
  private static List<Record> addresses(List<Reached> reached) {
    return reached.stream().map(Reached::record).distinct().toList();
  }

  /**
   * Finds the targets of a name below the domain; empty if there is no such name. A name that only
   * has others below it exists without targets: NXDOMAIN would deny those too (RFC 8020).
   */
  private Optional<List<Reached>> find(Name name, Services seen) {
    List<String> labels = new ArrayList<>();
    for (int i = 0; i < name.labels() - domain.labels(); i++) {
      labels.add(name.getLabelString(i));
    }
    String cluster = labels.removeLast();
    if (labels.isEmpty()) {
      return seen.hasCluster(cluster) ? Optional.of(List.of()) : Optional.empty();
    }
    String service = labels.removeLast();
    boolean isPrefix = labels.stream().allMatch(label -> label.startsWith("_"));
    boolean isWhole = labels.isEmpty() || (labels.size() == 2 && isPrefix);
    List<List<Target>> named = seen.targets(cluster, service);
    if (named.size() != 1) {
      // If several services match, none is returned, as it could be the wrong one.
      return Optional.empty();
    } else if (labels.size() == 1 && isPrefix) {
      return Optional.of(List.of());
    }
    String port =
        isWhole && !labels.isEmpty() ? labels.getFirst().substring(1).toLowerCase(Locale.ROOT) : "";
    Name whole = new Name(name, labels.size()).canonicalize();
    Optional<List<Reached>> all = Optional.of(reached(whole, named.getFirst(), port));
    if (isWhole) {
      return all;
    }
    return all.map(list -> list.stream().filter(each -> each.name().equals(name)).toList())
        .filter(list -> !list.isEmpty());
  }

  /**
   * The targets that get requests, ordered by task.
   *
   * @param port the name of a port; if no target has it, each gives its first port
   */
  private static List<Reached> reached(Name service, List<Target> targets, String port) {
    boolean isNamed = targets.stream().anyMatch(target -> target.ports().containsKey(port));
    return targets.stream()
        .filter(Target::isRegistered)
        .filter(target -> !isNamed || target.ports().isEmpty() || target.ports().containsKey(port))
        .map(target ->
            new Reached(
                within(target.task(), service),
                InetAddress.ofLiteral(target.address()),
                target.ports().getOrDefault(port, target.port())))
        .toList();
  }

  private static Name within(String label, Name name) {
    try {
      return Name.fromString(label, name);
    } catch (TextParseException tooLong) {
      throw new IllegalStateException("the domain leaves space for every name", tooLong);
    }
  }
}
