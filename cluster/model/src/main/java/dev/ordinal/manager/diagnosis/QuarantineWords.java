package dev.ordinal.manager.diagnosis;

import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Quarantine;
import java.util.List;

/** Describes the quarantines of instances and GPUs. */
public final class QuarantineWords {
  private QuarantineWords() {}

  /** Returns a sentence for each quarantine that is in force on an instance. */
  public static List<String> of(String id, ContainerInstance instance, Moment now) {
    return instance.quarantines().stream()
        .filter(Quarantine::isInForce)
        .map(each -> of(id, each, now))
        .toList();
  }

  /** Describes one that is in force. */
  public static String of(String id, Quarantine quarantine, Moment now) {
    String subject =
        (quarantine.gpu() == null ? "Instance " : "GPU %s of instance ".formatted(quarantine.gpu()))
            + Phrases.shortId(id);
    if (quarantine.awaitsRecovery()) {
      return "%s is in quarantine until it recovers: %s"
          .formatted(subject, Phrases.sentence(quarantine.reason()));
    }
    String state =
        quarantine.phase() == Quarantine.Phase.ON_TRIAL
            ? "is on trial with one task"
            : "is in quarantine for another " + Phrases.between(now, quarantine.until());
    return "%s %s. The last %s failed: %s"
        .formatted(
            subject,
            state,
            quarantine.gpu() == null ? "start" : "task",
            Phrases.sentence(quarantine.reason()));
  }
}
