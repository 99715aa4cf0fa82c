package dev.ordinal.manager.placement;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.scheduler.chain.ImageNeed;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides which tasks need their images, and which instances must leave such tasks to others. */
@Internal
public final class ImageRules {
  /** The families of jobs that name an image begin with this, and go on with its hash. */
  public static final String JOB_FAMILY = "image-";

  public static final int HASH_DIGITS = 16;

  /** The image of a command that is meant for the host. */
  private static final String NO_IMAGE = "none";

  private static final Pattern OF_JOB =
      Pattern.compile("%s[0-9a-f]{%s}(-gang)?".formatted(JOB_FAMILY, HASH_DIGITS));

  private ImageRules() {}

  /** Returns the need of a task, whose overrides the definition includes. */
  public static ImageNeed of(TaskDefinition definition) {
    ImageNeed strictest = ImageNeed.NONE;
    for (ContainerDefinition each : definition.containerDefinitions()) {
      boolean hasCommand = hasWords(each.entryPoint()) || hasWords(each.command());
      ImageNeed need = of(definition.family(), each.image(), hasCommand);
      if (need == ImageNeed.REQUIRED) {
        return need;
      } else if (need == ImageNeed.PREFERRED) {
        strictest = need;
      }
    }
    return strictest;
  }

  private static boolean hasWords(@Nullable List<String> words) {
    return words != null && !words.isEmpty();
  }

  /** Returns the need of one container. */
  public static ImageNeed of(String family, String image, boolean hasCommand) {
    if (NO_IMAGE.equals(image)) {
      return ImageNeed.NONE;
    }
    return hasCommand && !OF_JOB.matcher(family).matches()
        ? ImageNeed.PREFERRED
        : ImageNeed.REQUIRED;
  }

  /**
   * Returns the instance with {@link ImageNeed#BESIDE_CONTAINERS} if it runs processes, and another
   * of its cluster runs containers. The instances of {@code cloud up} change their kind together,
   * so they do not count for each other.
   */
  public static ContainerInstance marked(
      ContainerInstance instance, List<ContainerInstance> withContainers) {
    boolean isLocal = instance.has(Capabilities.CLOUD_UP);
    return Capabilities.runsProcesses(instance)
            && withContainers.stream()
                .anyMatch(other -> !(isLocal && other.has(Capabilities.CLOUD_UP)))
        ? instance.withAttributes(List.of(Attribute.of(ImageNeed.BESIDE_CONTAINERS, null)))
        : instance;
  }
}
