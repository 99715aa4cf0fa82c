package dev.ordinal.kubernetes;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.common.GracefulStop;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code webhook}: runs one copy of the webhook until it is interrupted. */
@Command(
    name = "ordinal webhook",
    description =
        "Runs an admission webhook for Kubernetes, which lets a pod onto a node only if it fits."
            + " Any number of copies can serve one cluster.")
public final class WebhookMain extends Verb {
  @Option(
      names = "--webhook-cert",
      required = true,
      paramLabel = "FILE",
      description = "The certificate that it shows the API server. It is reloaded if it changes.")
  private Path certificate = Path.of("");

  @Option(
      names = "--webhook-key",
      paramLabel = "FILE",
      description = "The private key of that certificate, if it is in another file.")
  private @Nullable Path key;

  @Mixin private WebhookOptions options = new WebhookOptions();
  @Mixin private StoreOptions storeOptions = new StoreOptions();

  private WebhookMain() {}

  public static void main(String[] arguments) {
    FatalErrors.endTheProcess();
    System.exit(CommandLines.of(new WebhookMain(), WebhookMain::exitCode).execute(arguments));
  }

  private static OptionalInt exitCode(Exception failure) {
    return switch (failure) {
      case ListenFailure _ -> OptionalInt.of(1);
      case IllegalArgumentException _ -> OptionalInt.of(2);
      default -> OptionalInt.empty();
    };
  }

  @Override
  public Integer call() throws InterruptedException {
    Webhook webhook =
        Webhook.start(
            options,
            credentials(),
            () -> OrdinalClient.builder(storeOptions.addresses()),
            Optional::empty,
            _ -> true);
    return serve(options.greeting(), new GracefulStop(webhook::close));
  }

  /** The advice of a refusal would name the option for the store's connection. */
  private TlsCredentials credentials() {
    try {
      return new TlsCredentials(new TlsSettings(certificate, key, null));
    } catch (IllegalArgumentException e) {
      String advice = String.valueOf(e.getMessage()).replaceAll(" tls-key$", " --webhook-key");
      throw new IllegalArgumentException(advice, e);
    }
  }
}
