package dev.ordinal.console.http;

import com.google.common.hash.Hashing;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Prepares the console's only HTML page. It names every script at once, so a browser need not
 * discover them import by import. The files' addresses begin with a hash of all of them, so a
 * browser may keep them for good.
 *
 * @param folder the start of those addresses
 */
record IndexPage(String folder, String text) {
  private static final Pattern LINK = Pattern.compile("\"(/[a-z/-]+\\.(?:js|css|svg))\"");
  private static final Pattern IMPORT = Pattern.compile("from '(\\.[^']+)';");

  /** {@code read} gives the text of the file at a path. */
  static IndexPage of(UnaryOperator<String> read) {
    String page = read.apply("/index.html");
    Map<String, String> files = new TreeMap<>();
    LINK.matcher(page).results().forEach(link -> collect(link.group(1), read, files));
    String hash = Hashing.sha256().hashString(files.toString(), StandardCharsets.UTF_8).toString();
    String folder = "/" + hash.substring(0, 16);
    String preloads =
        files.keySet().stream()
            .filter(path -> path.endsWith(".js"))
            .map(path -> "  <link rel=\"modulepreload\" href=\"" + path + "\">\n  ")
            .collect(Collectors.joining());
    String whole = page.replace("</head>", preloads + "</head>");
    return new IndexPage(folder, LINK.matcher(whole).replaceAll("\"" + folder + "$1\""));
  }

  private static void collect(String path, UnaryOperator<String> read, Map<String, String> files) {
    if (files.containsKey(path)) {
      return;
    }
    String text = read.apply(path);
    files.put(path, text);
    IMPORT
        .matcher(text)
        .results()
        .forEach(each -> collect(URI.create(path).resolve(each.group(1)).getPath(), read, files));
  }
}
