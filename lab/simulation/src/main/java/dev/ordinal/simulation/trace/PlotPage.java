package dev.ordinal.simulation.trace;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.databind.json.JsonMapper;

/** A page with plots that needs nothing beside itself, and no network. */
public final class PlotPage {
  private static final String PLOTS = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

  private PlotPage() {}

  /**
   * Writes {@code template} with the library for plots and with {@code data} in it.
   *
   * @param template a resource by its full name, which has the three places that are filled here
   * @param data what the page is about; its scripts know it as JSON by this name. No {@code <} in
   *     it can end or begin anything
   */
  public static void write(Path page, String template, Object data) throws IOException {
    String json = JsonMapper.shared().writeValueAsString(data);
    Files.writeString(
        page,
        text(template)
            .replace("/*plots.css*/", text(PLOTS + "uPlot.min.css"))
            .replace("/*plots.js*/", text(PLOTS + "uPlot.iife.min.js"))
            .replace("/*data*/null", json.replace("<", "\\u003c")));
  }

  private static String text(String resource) throws IOException {
    return Resources.toString(
        Resources.getResource(PlotPage.class, resource), StandardCharsets.UTF_8);
  }
}
