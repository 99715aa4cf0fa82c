package dev.ordinal.simulation.mutants;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * What runs in one thread, with one mutant in it: loads all classes of these modules anew, those
 * that the mutant changed as {@link PlantedClasses} made them.
 */
public final class MutantLoader extends ClassLoader {
  private static final List<String> OF_STORE =
      List.of(
          "dev.ordinal.consensus.",
          "dev.ordinal.journal.",
          "dev.ordinal.placer.",
          "dev.ordinal.simulation.",
          "dev.ordinal.server.backlog.",
          "dev.ordinal.server.pools.",
          "dev.ordinal.chaos.");

  /** The prefixes of the classes that this loader defines. */
  private final List<String> reloaded;

  /** The changed classes, by name. */
  private final Map<String, byte[]> changed;

  private MutantLoader(Map<String, byte[]> changed) {
    super(MutantLoader.class.getClassLoader());
    this.changed = changed;
    // A bug outside the store can be used by any module.
    boolean isInStore =
        changed.keySet().stream().allMatch(name -> OF_STORE.stream().anyMatch(name::startsWith));
    this.reloaded = isInStore ? OF_STORE : List.of("dev.ordinal.");
  }

  /** A {@code check} of its own, by a number, with {@code mutant} planted in what it uses. */
  public static LongFunction<String> plant(
      Mutant mutant, Path checkout, Class<? extends LongFunction<String>> checkType) {
    return plant(mutant, checkout, checkType, "");
  }

  /** Passes {@code steps} to the constructor of the check, unless they are empty. */
  @SuppressWarnings("unchecked")
  static LongFunction<String> plant(
      Mutant mutant, Path checkout, Class<? extends LongFunction<String>> checkType, String steps) {
    MutantLoader loader = new MutantLoader(PlantedClasses.compile(mutant, checkout));
    try {
      Class<?> check = loader.loadClass(checkType.getName());
      return (LongFunction<String>)
          (steps.isEmpty()
              ? check.getConstructor().newInstance()
              : check.getConstructor(String.class).newInstance(steps));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the mutant does not load: " + mutant.name(), e);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (reloaded.stream().noneMatch(name::startsWith)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    byte[] planted = changed.get(name);
    byte[] bytes = planted == null ? unchangedBytes(name) : planted;
    return defineClass(name, bytes, 0, bytes.length);
  }

  private byte[] unchangedBytes(String name) throws ClassNotFoundException {
    try (InputStream stream = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (stream == null) {
        throw new ClassNotFoundException(name);
      }
      return stream.readAllBytes();
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
