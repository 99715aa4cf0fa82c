package dev.ordinal.manager.http;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.AccessControl;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.common.TaskIdentity;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.GrantedRights;
import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the rights of access keys. The ID of a key is an identity in the store's access rules.
 * While those are off, every key has all rights.
 */
final class Permits {

  private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

  private final AccessControl access;
  private final AtomicBoolean isRefreshing = new AtomicBoolean();
  private volatile @Nullable Known known;
  private long readNanos;

  /** The rules, and the rights that were derived from them so far. */
  private record Known(List<AccessRule> rules, ConcurrentMap<String, Rights> byKey) {
    Rights of(String accessKey) {
      return byKey
          .computeIfAbsent(TaskIdentity.grantee(accessKey), key -> GrantedRights.of(rules, key))
          .as(accessKey);
    }
  }

  Permits(AccessControl access) {
    this.access = access;
  }

  /** Not older than a second, unless the store does not answer. */
  Rights current(String accessKey) {
    return refreshed().of(accessKey);
  }

  /** As fresh as {@link #current}. */
  List<AccessRule> rules() {
    return refreshed().rules();
  }

  /** The last known rights, for open connections. It asks the store in the background. */
  Rights latest(String accessKey) {
    Known last = known;
    if (last == null) {
      return current(accessKey);
    }
    if (isRefreshing.compareAndSet(false, true)) {
      Thread.ofVirtual().name("access rules").start(this::refresh);
    }
    return last.of(accessKey);
  }

  private void refresh() {
    try {
      Known _ = refreshed();
    } finally {
      isRefreshing.set(false);
    }
  }

  private synchronized Known refreshed() {
    Known last = known;
    if (last != null && System.nanoTime() - readNanos < FRESH_NANOS) {
      return last;
    }
    List<AccessRule> rules = read(last);
    // Taken afterwards, so that the callers behind a slow read do not each repeat it.
    readNanos = System.nanoTime();
    if (last == null || !last.rules().equals(rules)) {
      last = new Known(rules, new ConcurrentHashMap<>());
      known = last;
    }
    return last;
  }

  private List<AccessRule> read(@Nullable Known last) {
    try {
      return access.rules().rules();
    } catch (OrdinalException e) {
      if (e.kind() == OrdinalException.Kind.INVALID) {
        return List.of(); // The replicas are older than access rules.
      } else if (last == null) {
        throw new EcsException(
            EcsException.Kind.SERVER, "The store does not say who may do what: %s", e.getMessage());
      }
      return last.rules();
    }
  }
}
