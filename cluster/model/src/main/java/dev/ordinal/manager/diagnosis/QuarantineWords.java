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
    String state =
        quarantine.phase() == Quarantine.Phase.ON_TRIAL
            ? "is on trial with one task"
            : "is in quarantine for another " + Phrases.between(now, quarantine.until());
    return "%s %s. The last start failed: %s"
        .formatted(subject, state, Phrases.sentence(quarantine.reason()));
  }
}
