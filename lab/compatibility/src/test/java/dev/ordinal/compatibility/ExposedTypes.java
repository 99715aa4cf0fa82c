package dev.ordinal.compatibility;

import com.google.common.reflect.ClassPath;
import dev.ordinal.common.Internal;
import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.net.URLClassLoader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The Java API of a release: the public types of its documented packages, and every type of ours
 * that their signatures expose, transitively. What is marked {@link Internal} is left out.
 */
final class ExposedTypes {
  /** Names a class, or a package with its subpackages. */
  private static final List<String> DOCUMENTED =
      List.of(
          "dev.ordinal.client.",
          "dev.ordinal.embedded.",
          "dev.ordinal.kit.",
          "dev.ordinal.batch.policy.",
          "dev.ordinal.manager.catalog.Archive",
          "dev.ordinal.scheduler.chain.",
          "dev.ordinal.testkit.");

  private final Set<Type> seen = new HashSet<>();
  private final Set<String> names = new TreeSet<>();

  private ExposedTypes() {}

  /** Their binary names. */
  static Set<String> of(Release release) throws IOException {
    try (URLClassLoader loader = release.classLoader()) {
      return of(documented(loader));
    }
  }

  static Set<String> of(List<Class<?>> documented) {
    ExposedTypes exposed = new ExposedTypes();
    documented.forEach(exposed::visitIfAccessible);
    return exposed.names;
  }

  static Set<String> ofThisBuild() throws IOException {
    return of(documented(ExposedTypes.class.getClassLoader()));
  }

  private static List<Class<?>> documented(ClassLoader loader) throws IOException {
    return ClassPath.from(loader).getTopLevelClasses().stream()
        .filter(type -> DOCUMENTED.stream().anyMatch(type.getName()::startsWith))
        .filter(type -> Scope.CURRENT.hasType(type.getName()))
        .<Class<?>>map(ClassPath.ClassInfo::load)
        .toList();
  }

  /** Compares names, because a release has its own copy of the annotation. */
  private static boolean isMarked(AnnotatedElement element) {
    return Stream.of(element.getAnnotations())
        .anyMatch(each -> each.annotationType().getName().equals(Internal.class.getName()));
  }

  private static boolean isInternal(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return isMarked(type) || (outer == null ? isMarked(type.getPackage()) : isInternal(outer));
  }

  private static boolean isAccessible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  private void visitIfAccessible(Class<?> type) {
    if (isAccessible(type.getModifiers())) {
      visit(type);
    }
  }

  private void visit(Type... types) {
    for (Type type : types) {
      if (seen.add(type)) {
        visitParts(type);
      }
    }
  }

  private void visitParts(Type type) {
    switch (type) {
      case Class<?> array when array.isArray() -> visit(array.getComponentType());
      case Class<?> plain -> visitClass(plain);
      case GenericArrayType array -> visit(array.getGenericComponentType());
      case TypeVariable<?> variable -> visit(variable.getBounds());
      case ParameterizedType generic -> {
        visit(generic.getRawType());
        visit(generic.getActualTypeArguments());
      }
      case WildcardType wildcard -> {
        visit(wildcard.getLowerBounds());
        visit(wildcard.getUpperBounds());
      }
      default -> throw new IllegalArgumentException("an unknown kind of type: " + type);
    }
  }

  private void visitClass(Class<?> type) {
    if (!type.getName().startsWith("dev.ordinal.") || isInternal(type)) {
      return;
    }
    names.add(type.getName());
    visit(type.getTypeParameters());
    visit(type.getGenericInterfaces());
    Stream.ofNullable(type.getGenericSuperclass()).forEach(this::visit);
    Stream.of(type.getDeclaredClasses()).forEach(this::visitIfAccessible);
    if (type.isSealed()) {
      Stream.of(type.getPermittedSubclasses()).forEach(this::visitIfAccessible);
    }
    Stream.of(type.getDeclaredFields())
        .filter(field -> isAccessible(field.getModifiers()) && !isMarked(field))
        .map(Field::getGenericType)
        .forEach(this::visit);
    Stream.<Executable[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods())
        .flatMap(Stream::of)
        .filter(member -> isAccessible(member.getModifiers()) && !isMarked(member))
        .forEach(this::visitSignature);
  }

  private void visitSignature(Executable member) {
    visit(member.getAnnotatedReturnType().getType());
    visit(member.getGenericParameterTypes());
    visit(member.getGenericExceptionTypes());
  }
}
