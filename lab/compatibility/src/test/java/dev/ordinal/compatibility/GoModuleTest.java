package dev.ordinal.compatibility;

import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GoModuleTest {
  @Test
  void itsTestsWithoutAStorePass() throws Exception {
    Go.require();
    Program.run(0, Go.of(Go.MODULE, "go", "test", "./..."));
  }

  @Test
  void aProgramStartsWithStubsOfItsOwn(@TempDir Path module) throws Exception {
    Go.require();
    Path protos = Page.PROJECT.resolve("proto/src/main/protobuf");
    Files.writeString(module.resolve("go.mod"), "module app\n\ngo 1.24\n");
    ProcessBuilder protoc =
        Go.of(module, "protoc", "-I" + protos, "--go_out=.", "--go_opt=module=app");
    try (Stream<Path> files = Files.list(protos.resolve("ordinal/store/v1"))) {
      for (Path file : files.map(protos::relativize).toList()) {
        protoc.command().add(file.toString());
        protoc.command().add("--go_opt=M" + file + "=app/stubs");
      }
    }
    Program.run(0, protoc);
    Files.writeString(
        module.resolve("main.go"),
        """
        package main

        import (
          _ "app/stubs"
          _ "example.com/ordinal"
        )

        func main() {}
        """);
    Program.run(0, Go.of(module, "go", "run", "."));
  }
}
