package example;

import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Scheduler;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.scheduler.chain.Choice;
import java.util.Comparator;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;

/** Runs each waiting task on the instance with the most free memory. */
@SpringBootApplication
public class Scheduling {
  public static void main(String[] arguments) {
    SpringApplication.run(Scheduling.class, arguments);
  }

  @Bean
  Policy policy() {
    Choice roomiest = fitting -> fitting.stream().max(Comparator.comparing(each -> each.free().memory()));
    return Policy.ofWaiting((_, waiting) -> waiting.stream().map(task -> task.run(roomiest)).toList());
  }

  @Bean
  @ConditionalOnProperty("ordinal.addresses")
  Scheduler scheduler(@Value("${ordinal.addresses}") List<String> addresses, Policy policy) {
    Realm realm = new Realm("us-east-1", "000000000000");
    return Scheduler.start(addresses, new Scheduler.Identity("roomiest", realm, "default"), policy);
  }
}
