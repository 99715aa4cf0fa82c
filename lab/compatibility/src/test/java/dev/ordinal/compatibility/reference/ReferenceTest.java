package dev.ordinal.compatibility.reference;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The reference says what the code says. */
class ReferenceTest {
  @Test
  void commandsAndSettingsAreThoseOfTheHelp() throws IOException {
    CommandReference commands = new CommandReference();
    GeneratedPart.expect("commands.md", "common options", commands.commonOptions());
    GeneratedPart.expect("commands.md", "verbs", commands.verbs());
    GeneratedPart.expect("settings.md", "settings", commands.settings());
  }

  @Test
  void servicesAndMessagesAreThoseOfTheProtoFiles() throws IOException {
    GeneratedPart.expect("grpc.md", "services", GrpcReference.services());
    GeneratedPart.expect("grpc.md", "messages", GrpcReference.types());
  }
}
