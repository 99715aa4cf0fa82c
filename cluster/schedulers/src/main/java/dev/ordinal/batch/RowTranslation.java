package dev.ordinal.batch;

import com.google.common.base.Ascii;
import com.google.common.hash.Hashing;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.common.Internal;
import dev.ordinal.engine.work.WorkOptions;
import dev.ordinal.kit.QueueOutlet;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.kit.TaskSpec;
import dev.ordinal.kit.WaitingTask;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.WorkOption;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;

/** Says which job a row of a {@link TaskQueue} stands for. */
@Internal
public final class RowTranslation {
  private static final int READABLE_MAX = 80;
  private static final int HASH_DIGITS = 12;

  private RowTranslation() {}

  /**
   * Returns the job's name. All queues share these names, so it has a hash of the row's path. A row
   * runs once because of it, so it must never change.
   */
  public static String name(TaskQueue queue, String row) {
    String path = String.join("/", queue.cluster(), queue.scheduler(), row);
    String hash = Hashing.sha256().hashString(path, StandardCharsets.UTF_8).toString();
    String readable = Ascii.truncate(row.replaceAll("[^\\w-]", "_"), READABLE_MAX, "");
    return readable + "-" + hash.substring(0, HASH_DIGITS);
  }

  static String name(WaitingTask row) {
    return name(row.queue(), row.name());
  }

  /** Returns the request with the kit's defaults, or throws why no job can have it. */
  static JobRequest request(QueueOutlet queue, WaitingTask row) {
    Submission asked = row.submission();
    TaskSpec spec = asked.spec();
    String scheduler = row.queue().scheduler();
    List<Tag> tags =
        spec.tags().entrySet().stream().map(tag -> new Tag(tag.getKey(), tag.getValue())).toList();
    tags.forEach(RowTranslation::requireEffect);
    Entitlement terms = Entitlement.ofGroup(Entitlement.KIT_GROUP + scheduler).with(tags);
    return JobRequest.builder(row.queue().cluster(), asked.definition())
        .command(spec.command())
        .count(asked.count())
        .gang(asked.count() > 1 || spec.topology().sameAttribute() != null)
        .priority(asked.priority())
        .share(terms.share())
        .precedence(terms.precedence())
        .options(
            JobOptions.NONE
                .withFromRow(true)
                .withTags(Tags.merged(tags, queue.timeTag(row).stream().toList())))
        .build()
        .with(WorkOptions.ofTask(tags).with(WorkOption.SCHEDULER, scheduler))
        .withSettings(settings(spec));
  }

  private static TaskSettings settings(TaskSpec spec) {
    GpuNeed gpus = spec.gpus();
    return new TaskSettings(
        spec.cpu(),
        spec.memory(),
        gpus == null ? null : gpus.amount(),
        gpus == null ? null : gpus.models(),
        null,
        new TreeMap<>(spec.environment()),
        spec.topology());
  }

  private static void requireEffect(Tag tag) {
    if (tag.key().startsWith(JobOptions.OWN_TAGS)
        && WorkOption.ofTag(tag.key()).isEmpty()
        && Entitlement.tagsIn(List.of(tag)).isEmpty()) {
      throw new IllegalArgumentException(
          "the tag %s would have no effect on a job; remove it".formatted(tag.key()));
    }
  }
}
