package dev.ordinal.console.http;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The files of the pages: the console's own, and those of its libraries from their WebJars. */
final class WebFiles {
  private static final String OWN = "/dev/ordinal/console/web";
  private static final Pattern OWN_PATH = Pattern.compile("(/[a-z-]+){1,2}\\.(js|css|svg)");
  private static final Pattern IMPORT_MAP =
      Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);

  private static final Map<String, String> LIBRARIES =
      Map.of(
          "/lib/preact.js", webJar("preact", "dist/preact.module.js"),
          "/lib/hooks.js", webJar("preact", "hooks/dist/hooks.module.js"),
          "/lib/uplot.js", webJar("uplot", "dist/uPlot.esm.js"),
          "/lib/uplot.css", webJar("uplot", "dist/uPlot.min.css"));

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "svg", "image/svg+xml");

  /** Only files that exist get an entry. */
  private static final Map<String, WebFile> READ = new ConcurrentHashMap<>();

  private static final String PAGE = "/index.html";

  private final IndexPage index;

  /** Adds {@code head} to the end of the page's head. */
  WebFiles(String head) {
    String page = text(PAGE).replace("</head>", head + "</head>");
    this.index = IndexPage.of(path -> path.equals(PAGE) ? page : text(path));
  }

  record WebFile(String type, String text) {}

  /** Whether this address never has another content. */
  boolean isLasting(String requested) {
    return requested.startsWith(index.folder());
  }

  Optional<WebFile> find(String requested) {
    if (requested.equals("/")) {
      return Optional.of(new WebFile("text/html; charset=utf-8", index.text()));
    }
    String path = isLasting(requested) ? requested.substring(index.folder().length()) : requested;
    if (!OWN_PATH.matcher(path).matches()) {
      return Optional.empty();
    }
    return Optional.ofNullable(READ.computeIfAbsent(path, WebFiles::load));
  }

  private static String text(String path) {
    return Objects.requireNonNull(load(path), path).text();
  }

  private static @Nullable WebFile load(String path) {
    try (InputStream in =
        WebFiles.class.getResourceAsStream(LIBRARIES.getOrDefault(path, OWN + path))) {
      if (in == null) {
        return null;
      }
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      String type = Objects.requireNonNull(TYPES.get(path.substring(path.lastIndexOf('.') + 1)));
      return new WebFile(type, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The source by which a content security policy allows the page's only inline script. */
  String importMapSource() {
    Matcher map = IMPORT_MAP.matcher(index.text());
    if (!map.find()) {
      throw new IllegalStateException("index.html has no import map");
    }
    return "'sha256-" + sha256(map.group(1)) + "'";
  }

  private static String sha256(String text) {
    return Base64.getEncoder()
        .encodeToString(Hashing.sha256().hashString(text, StandardCharsets.UTF_8).asBytes());
  }

  /** The path of a file has the WebJar's version, which only the POM should state. */
  private static String webJar(String name, String file) {
    String pom = "/META-INF/maven/org.webjars.npm/%s/pom.properties".formatted(name);
    try (InputStream in = WebFiles.class.getResourceAsStream(pom)) {
      Properties properties = new Properties();
      properties.load(Objects.requireNonNull(in, pom));
      return "/META-INF/resources/webjars/%s/%s/%s"
          .formatted(name, properties.getProperty("version"), file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
