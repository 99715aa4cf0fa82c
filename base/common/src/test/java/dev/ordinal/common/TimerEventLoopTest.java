package dev.ordinal.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TimerEventLoopTest {
  private static final int RINGS = 200;

  private final AtomicInteger selects = new AtomicInteger();

  @Test
  void aLoopThatWaitsForATimerDoesNotSpin() throws InterruptedException {
    IoEventLoopGroup parent = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    TimerEventLoop loop = new TimerEventLoop(parent, task -> new Thread(task).start(), counting());
    try {
      CountDownLatch rings = new CountDownLatch(RINGS);
      var timer = loop.scheduleWithFixedDelay(rings::countDown, 0, 1_400, TimeUnit.MICROSECONDS);
      rings.await();
      timer.cancel(false);

      assertThat(selects.get()).isLessThan(4 * RINGS);
    } finally {
      loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).await();
      parent.shutdownGracefully(0, 1, TimeUnit.SECONDS).await();
    }
  }

  private IoHandlerFactory counting() {
    return thread -> {
      IoHandler sockets = NioIoHandler.newFactory().newHandler(thread);
      return (IoHandler)
          Proxy.newProxyInstance(
              IoHandler.class.getClassLoader(),
              new Class<?>[] {IoHandler.class},
              (proxy, method, arguments) -> {
                selects.addAndGet(method.getName().equals("run") ? 1 : 0);
                return method.invoke(sockets, arguments);
              });
    };
  }
}
