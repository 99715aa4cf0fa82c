package dev.ordinal.agent.network;

import dev.ordinal.agent.network.plan.NameIndex;
import dev.ordinal.manager.dns.DnsResponder;
import dev.ordinal.manager.dns.ServiceNames;
import dev.ordinal.manager.model.Target;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/**
 * Answers for the names of the cluster, and passes all others on.
 *
 * @param resolver the address that is asked, which tells the namespace and the team of the
 *     container
 */
record ClusterZone(String resolver, Supplier<NameIndex> latest, Upstream upstream)
    implements DnsResponder.Zone {
  private static final ServiceNames NAMES = new ServiceNames(ServiceNames.DOMAIN);

  /** Has the same names for all running tasks, ready or not. */
  private static final String ALL_DOMAIN = "all." + ServiceNames.DOMAIN;

  private static final ServiceNames ALL_NAMES = new ServiceNames(ALL_DOMAIN);

  @Override
  public Message answer(Message query, Message answer, Supplier<InetAddress> own) {
    NameIndex index = latest.get();
    Record asked = query.getQuestion();
    String name = asked.getName().toString(true).toLowerCase(Locale.ROOT);
    answer.getHeader().setFlag(Flags.RA);
    Optional<List<Target>> found = index.find(resolver, name);
    if (asked.getType() == Type.AXFR || asked.getType() == Type.IXFR) {
      answer.getHeader().setRcode(Rcode.REFUSED);
    } else if (isWithin(name, index.cluster() + "." + ALL_DOMAIN)) {
      ALL_NAMES.answer(asked, answer, new Indexed(index, false), own);
    } else if (isWithin(name, index.cluster() + "." + ServiceNames.DOMAIN)) {
      NAMES.answer(asked, answer, new Indexed(index, true), own);
    } else if (found.isPresent()) {
      ServiceNames.answerWith(found.get(), asked, answer);
    } else {
      Optional<Message> outside = upstream.ask(query);
      Optional<List<Target>> foreign = index.findForeign(resolver, name);
      if (foreign.isEmpty() || !upstream.lacks(query, outside)) {
        answer.getHeader().setRcode(Rcode.SERVFAIL);
        return outside.orElse(answer);
      }
      ServiceNames.answerWith(foreign.get(), asked, answer);
    }
    return answer;
  }

  private static boolean isWithin(String name, String domain) {
    return name.equals(domain) || name.endsWith("." + domain);
  }

  private record Indexed(NameIndex index, boolean onlyReady) implements ServiceNames.Services {
    /** No other server copies this zone. */
    @Override
    public long serial() {
      return 1;
    }

    @Override
    public boolean hasCluster(String name) {
      return name.equalsIgnoreCase(index.cluster());
    }

    @Override
    public List<List<Target>> targets(String cluster, String service) {
      return index.ofService(service.toLowerCase(Locale.ROOT), onlyReady);
    }
  }
}
