package dev.ordinal.server.testing;

import dev.ordinal.consensus.log.LogStore;
import dev.ordinal.server.data.Stores;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A log whose writes can be made slow, or hang. */
public final class HeldLog implements Stores {
  private volatile CompletableFuture<Boolean> released = CompletableFuture.completedFuture(true);
  private volatile Duration delay = Duration.ZERO;

  /** Each write takes this much longer, until {@link #release}. */
  public void slow(Duration each) {
    delay = each;
    released = new CompletableFuture<>();
  }

  public void hang() {
    slow(Duration.ofHours(1));
  }

  public void release() {
    released.complete(true);
  }

  @Override
  public LogStore log(LogStore log) {
    return (LogStore)
        Proxy.newProxyInstance(
            LogStore.class.getClassLoader(),
            new Class<?>[] {LogStore.class},
            (_, method, arguments) -> {
              if (method.getName().equals("write") && !released.isDone()) {
                var _ =
                    released
                        .copy()
                        .completeOnTimeout(true, delay.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
              }
              try {
                return method.invoke(log, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }
}
