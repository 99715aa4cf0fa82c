package dev.ordinal.agent.runtime;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads names of the form {@code REPOSITORY[:TAG][@DIGEST]}. */
final class ImageNames {
  private ImageNames() {}

  /** Without a tag or a digest, Docker would pull all tags. */
  static String tagged(String image) {
    return repository(image).equals(image) ? image + ":latest" : image;
  }

  static String pinned(String image, String digest) {
    return repository(image) + "@" + digest;
  }

  /** Returns the digest that the name has, or else that of its repository among {@code known}. */
  static Optional<String> digest(String image, List<String> known) {
    return Stream.concat(Stream.of(image), known.stream())
        .filter(each -> each.contains("@") && familiar(each).equals(familiar(image)))
        .map(each -> each.substring(each.indexOf('@') + 1))
        .findFirst();
  }

  private static String repository(String image) {
    return image.replaceFirst("[:@][^/]*$", "");
  }

  /** Docker leaves out its default registry and namespace. */
  private static String familiar(String image) {
    return repository(image).replaceFirst("^((index[.])?docker[.]io/)?(library/)?", "");
  }
}
