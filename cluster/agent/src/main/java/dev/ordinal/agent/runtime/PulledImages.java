package dev.ordinal.agent.runtime;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The images that pulls of this instance have brought into the engine. It removes those that stay
 * unused, and no others. A file keeps the list for the next agent, one ID and name a line. A line
 * {@code ID@SECONDS} says since when an image is unused.
 */
final class PulledImages {
  static final Duration UNUSED_MAX = Duration.ofHours(3);

  private static final Logger LOG = LoggerFactory.getLogger(PulledImages.class);
  private static final Pattern UNUSED = Pattern.compile("(\\S+)@(\\d{1,12})");

  private final Engine engine;
  private final Path file;

  /** The names under which each image was pulled, by its ID. */
  private final SetMultimap<String, String> names = HashMultimap.create();

  /** The first of the sweeps in a row that found an image unused, by its ID. */
  private final Map<String, Instant> unusedSince = new HashMap<>();

  /** The images of unfinished tasks, by task. A container may wait long before it is created. */
  private final SetMultimap<String, String> held =
      Multimaps.synchronizedSetMultimap(HashMultimap.create());

  PulledImages(Engine engine, Path file) {
    this.engine = engine;
    this.file = file;
    try {
      List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
      lines.stream()
          .map(line -> line.split(" ", 2))
          .filter(words -> words.length == 2)
          .forEach(words -> names.put(words[0], words[1]));
      lines.stream()
          .map(UNUSED::matcher)
          .filter(Matcher::matches)
          .forEach(line ->
              unusedSince.put(line.group(1), Instant.ofEpochSecond(Long.parseLong(line.group(2)))));
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the list of pulled images cannot be read; they will stay");
    }
  }

  /** Keeps the image of this name until the task is released. */
  synchronized void hold(String task, String name) throws InterruptedException {
    held.put(task, name);
    if (!unusedSince.isEmpty() && engine.imageId(name).map(unusedSince::remove).isPresent()) {
      save();
    }
  }

  /** Whether a pull has brought the image with this ID. */
  synchronized boolean has(String id) {
    return names.containsKey(id);
  }

  void release(String task) {
    held.removeAll(task);
  }

  /**
   * Records a pull, unless somebody else had brought the image under this name. A list of all
   * images would be slow, and fails if one of them is damaged.
   *
   * @param before the ID that the name had before the pull
   */
  synchronized void add(String name, Optional<String> before) throws InterruptedException {
    Optional<String> own =
        engine.imageId(name).filter(id -> names.containsKey(id) || !before.equals(Optional.of(id)));
    if (own.isPresent() && names.put(own.get(), name)) {
      save();
    }
  }

  /** Removes the images that no container and no task has used for {@link #UNUSED_MAX}. */
  synchronized void sweep(Instant now) throws InterruptedException {
    Map<String, Instant> before = new HashMap<>(unusedSince);
    for (String id : unused()) {
      if (!unusedSince.computeIfAbsent(id, _ -> now).plus(UNUSED_MAX).isAfter(now)) {
        remove(id);
      }
    }
    if (!before.equals(unusedSince)) {
      save();
    }
  }

  /** Removes unused images while the disk is short, the longest unused first. */
  synchronized void reclaim(BooleanSupplier isShort) throws InterruptedException {
    for (String id : unused()) {
      if (isShort.getAsBoolean()) {
        LOG.atInfo()
            .addKeyValue("image", List.copyOf(names.get(id)))
            .log("the disk runs short; removing an unused image");
        remove(id);
      }
    }
  }

  private List<String> unused() throws InterruptedException {
    Set<String> used = imagesOfContainers();
    for (String name : held.values().toArray(String[]::new)) {
      engine.imageId(name).ifPresent(used::add);
    }
    unusedSince.keySet().removeAll(used);
    return names.keySet().stream()
        .filter(id -> !used.contains(id))
        .sorted(Comparator.comparing(id -> unusedSince.getOrDefault(id, Instant.MAX)))
        .toList();
  }

  /** Uses no force. An image that somebody has given another tag stays, and is theirs from now. */
  private void remove(String id) throws InterruptedException {
    for (String name : names.get(id)) {
      if (engine.imageId(name).equals(Optional.of(id))) {
        engine.delete("/images/" + Engine.escape(name));
      }
    }
    if (isUntagged(id)) {
      engine.delete("/images/" + Engine.escape(id));
    }
    // On a full disk, Docker drops the tag and keeps the image.
    if (isStillOwn(id)) {
      return;
    }
    names.removeAll(id);
    unusedSince.remove(id);
    save();
  }

  private boolean isStillOwn(String id) throws InterruptedException {
    for (String name : names.get(id)) {
      if (!name.contains("@") && engine.imageId(name).equals(Optional.of(id))) {
        return true;
      }
    }
    return isUntagged(id);
  }

  /** The image store of containerd lists digests among the tags. */
  private boolean isUntagged(String id) throws InterruptedException {
    return engine
        .image(id)
        .filter(image ->
            image.path("RepoTags").valueStream().allMatch(tag -> tag.asString().contains("@")))
        .isPresent();
  }

  private Set<String> imagesOfContainers() throws InterruptedException {
    return engine
        .list("/containers/json?all=true")
        .valueStream()
        .map(each -> each.path("ImageID").asString(""))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private void save() {
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      List<String> lines = new ArrayList<>();
      names.forEach((id, name) -> lines.add(id + " " + name));
      unusedSince.forEach((id, since) -> lines.add(id + "@" + since.getEpochSecond()));
      Files.write(draft, lines);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the list of pulled images cannot be written");
    }
  }
}
