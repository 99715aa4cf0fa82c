package dev.ordinal.replay.play;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import dev.ordinal.batch.policy.JobPolicy;
import dev.ordinal.kit.Policy;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes a contender of a user's Java file. */
public final class PolicyFile {
  private static final String SUFFIX = ".java";
  private static final int NAME_LENGTH_MAX = 60;

  private PolicyFile() {}

  /**
   * Compiles the file. Each run loads its classes anew, so their static fields start fresh.
   *
   * @throws IllegalArgumentException if it does not compile, or has no policy
   */
  public static Contender load(Path file) throws IOException {
    String fileName = String.valueOf(file.getFileName());
    if (!fileName.endsWith(SUFFIX) || !Files.isRegularFile(file)) {
      throw new IllegalArgumentException(
          "'%s' is no Java file; name shipped schedulers with --scheduler".formatted(file));
    }
    String stem = fileName.substring(0, fileName.length() - SUFFIX.length());
    CompiledSource compiled = CompiledSource.of(file);
    Supplier<Object> policy = () -> policy(file, stem, compiled.load());
    return policy.get() instanceof Policy
        ? new Contender.OfPolicy(schedulerName(stem), () -> (Policy) policy.get())
        : new Contender.OfPlanner(schedulerName(stem), () -> Planner.of((JobPolicy) policy.get()));
  }

  static String schedulerName(String stem) {
    return Ascii.truncate(stem.replaceAll("[^A-Za-z0-9_-]", "_"), NAME_LENGTH_MAX, "");
  }

  /** The class with the file's name goes first. */
  private static Object policy(Path file, String stem, List<Class<?>> classes) {
    try {
      for (Class<?> type :
          classes.stream()
              .filter(each -> each.getEnclosingClass() == null)
              .sorted(Comparator.comparing(each -> !each.getSimpleName().equals(stem)))
              .toList()) {
        Object policy = create(type);
        if (policy instanceof Policy || policy instanceof JobPolicy) {
          return policy;
        }
      }
    } catch (InvocationTargetException | ExceptionInInitializerError failure) {
      throw new IllegalArgumentException(
          "%s failed to create its policy: %s"
              .formatted(file, CompiledSource.describe(Throwables.getRootCause(failure))),
          failure);
    } catch (ReflectiveOperationException failure) {
      throw new IllegalArgumentException(
          file + " needs a constructor without parameters, or a method 'static Policy policy()'",
          failure);
    }
    throw new IllegalArgumentException(
        file
            + " has no policy; give its class a method 'static Policy policy()'"
            + " or 'static JobPolicy policy()'");
  }

  private static @Nullable Object create(Class<?> type) throws ReflectiveOperationException {
    Optional<Method> factory =
        Stream.of(type.getDeclaredMethods())
            .filter(PolicyFile::isFactory)
            .min(Comparator.comparingInt(Method::getParameterCount));
    if (factory.isPresent()) {
      Method method = factory.get();
      method.setAccessible(true);
      return method.getParameterCount() == 0 ? method.invoke(null) : method.invoke(null, List.of());
    } else if (Policy.class.isAssignableFrom(type) || JobPolicy.class.isAssignableFrom(type)) {
      Constructor<?> constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      return constructor.newInstance();
    }
    return null;
  }

  private static boolean isFactory(Method method) {
    return method.getName().equals("policy")
        && Modifier.isStatic(method.getModifiers())
        && (method.getParameterCount() == 0
            || List.of(method.getParameterTypes()).equals(List.of(List.class)));
  }
}
