package dev.ordinal.cli.verb;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Notes which methods of some interfaces are called. Every call goes to the real object. */
final class CallRecorder {
  private final List<Class<?>> interfaces;
  private final Set<String> notCalled = ConcurrentHashMap.newKeySet();

  CallRecorder(List<Class<?>> interfaces) {
    this.interfaces = interfaces;
    for (Class<?> type : interfaces) {
      Stream.of(type.getMethods())
          .filter(method -> !Modifier.isStatic(method.getModifiers()))
          .forEach(method -> notCalled.add(name(type, method)));
    }
  }

  /** Names such as {@code Mirror.awaitOrder(OrderId)}. */
  Set<String> notCalled() {
    return Set.copyOf(notCalled);
  }

  /** {@code real}, with its calls noted, and those of the objects that it returns. */
  <T> T of(Class<T> type, Object real) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          notCalled.remove(name(type, method));
          try {
            return recorded(method.invoke(real, arguments));
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private @Nullable Object recorded(@Nullable Object result) {
    if (result == null) {
      return null;
    }
    return interfaces.stream()
        .filter(type -> type.isInstance(result))
        .findFirst()
        .<Object>map(type -> of(type, result))
        .orElse(result);
  }

  private static String name(Class<?> type, Method method) {
    return Stream.of(method.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(
            Collectors.joining(", ", type.getSimpleName() + "." + method.getName() + "(", ")"));
  }
}
