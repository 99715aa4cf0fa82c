package dev.ordinal.manager.network;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.ImmutableSortedMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a task gets from its cluster and its deployment.
 *
 * @param address its own in the cluster's network; null: it has none
 * @param resolver the address of its DNS server; null: that of the engine
 * @param published the container ports that get a host port; null: all mapped ones
 * @param fileSystems by ID
 * @param digests of images, by container
 * @param held the local volumes in which its service has data on this machine, so that they must
 *     not be created anew
 */
public record Provisions(
    @Nullable String address,
    @Nullable String resolver,
    @Nullable List<Integer> published,
    SortedMap<String, FileSource> fileSystems,
    SortedMap<String, String> digests,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> held) {
  public static final Provisions NONE =
      new Provisions(null, null, null, new TreeMap<>(), new TreeMap<>(), List.of());

  public Provisions {
    published = published == null ? null : List.copyOf(published);
    fileSystems = ImmutableSortedMap.copyOf(fileSystems);
    digests = ImmutableSortedMap.copyOf(digests);
    held = held == null ? List.of() : List.copyOf(held);
  }

  public boolean publishes(int containerPort) {
    return published == null || published.contains(containerPort);
  }
}
