package dev.ordinal.server.testing;

import dev.ordinal.consensus.driver.DriverSettings.Threading;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Stores;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;

/** A state whose writes can be held up, so that its replica lags behind its log. */
public final class HeldState implements Stores {
  private volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);

  /** Gives applying a thread of its own, so that a held replica still serves. */
  public static ServerConfig applyingApart(ServerConfig config) {
    ServerConfig.Consensus usual = config.consensus();
    return Configs.withConsensus(
        config,
        new ServerConfig.Consensus(
            usual.tick(),
            usual.timing(),
            usual.queue(),
            usual.logBytesMax(),
            usual.rates(),
            Threading.SEPARATE));
  }

  public void hold() {
    disk = new CompletableFuture<>();
  }

  public void release() {
    disk.complete(null);
  }

  @Override
  public StateStore state(StateStore state) {
    return (StateStore)
        Proxy.newProxyInstance(
            StateStore.class.getClassLoader(),
            new Class<?>[] {StateStore.class},
            (_, method, arguments) -> {
              if (method.getName().equals("write")) {
                Void _ = disk.join();
              }
              try {
                return method.invoke(state, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }
}
