package dev.ordinal.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.Listed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostsFilesTest {
  private static final String OWN = "127.0.0.1\tlocalhost\n10.0.0.7\tdb\n";

  private static Directory with(Listed... aliases) {
    return Directory.EMPTY.after(
        new Directory.Update(
            true,
            Stream.concat(
                    Stream.of(new Listed.Resolver("shop", "10.200.0.2", null)), Stream.of(aliases))
                .toList(),
            List.of()));
  }

  @Test
  void aFileFollowsTheAliasesOfItsNamespaceAndKeepsItsOwnNames(@TempDir Path folder)
      throws IOException {
    Path file = Files.writeString(folder.resolve("hosts"), OWN);
    HostsFiles files = new HostsFiles();
    files.follow(
        with(
            new Listed.Alias("shop/api", "10.200.1.1"),
            new Listed.Alias("shop/db", "10.200.1.2"),
            new Listed.Alias("shop2/web", "10.200.1.3")));
    files.add("task", file, "10.200.0.2");
    assertThat(file).hasContent(OWN + "10.200.1.1\tapi # Service Connect");
    HostsFiles ofNextAgent = new HostsFiles();
    ofNextAgent.add("task", file, "10.200.0.2");
    assertThat(file).content().contains("10.200.1.1");
    ofNextAgent.follow(with(new Listed.Alias("shop/api", "10.200.1.4")));
    assertThat(file).hasContent(OWN + "10.200.1.4\tapi # Service Connect");
    ofNextAgent.follow(with());
    assertThat(file).hasContent(OWN);
  }
}
