import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transacted;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.List;

/** What a user on Java 17 writes; its only argument is the address of a replica. */
public class UserProgram {
  public static void main(String[] args) {
    // A new JVM on a busy machine can need more than the default for its first call.
    Duration patience = Duration.ofMinutes(1);
    try (OrdinalClient client =
        OrdinalClient.builder(List.of(args[0])).commitTimeout(patience).readTimeout(patience).build()) {
      Outcome outcome =
          client.commit(
              Transaction.blind()
                  .require(Guard.absent(Key.of("greeting")))
                  .put(Key.of("greeting"), Value.of("hello"))
                  .label("program", "user")
                  .build());
      if (outcome instanceof Outcome.Committed committed) {
        System.out.println("committed at " + committed.order());
      }
      Transacted<String> read =
          client.transact(
              view -> {
                String greeting = view.get(Key.of("greeting")).orElseThrow().value().text();
                view.put(Key.of("answer"), Value.of(greeting + " from " + Runtime.version().feature()));
                return greeting;
              });
      System.out.println("read " + read.orThrow());
      client
          .snapshot()
          .scan(KeyRange.all())
          .forEach(row -> System.out.println(row.key() + " = " + row.value()));
    }
  }
}
