package io.skep.cli.event;

import io.skep.api.Json;
import io.skep.api.model.PublishedMessage;
import io.skep.cli.argument.Tenant;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.argument.Values;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "publish", description = "Publishes a message.")
public final class Publish implements Runnable {
  @Parameters(paramLabel = "MESSAGE", description = "Message name, as in the model")
  private String name;

  @Option(
      names = {"--key", "--correlation-key"},
      paramLabel = "TEXT",
      description = "Correlation key")
  private String correlationKey = "";

  @Option(
      names = {"--ttl", "--keep"},
      paramLabel = "DURATION",
      converter = TimeSpans.OrSeconds.class,
      description = "Time to live: how long the message is buffered, such as 1h (default: 0s)")
  private Duration timeToLive = Duration.ZERO;

  @Option(
      names = {"--id", "--message-id"},
      paramLabel = "TEXT",
      description = "Message ID; duplicates are rejected while the message is buffered")
  private @Nullable String id;

  @Option(
      names = "--business-id",
      paramLabel = "ID",
      description =
          "Correlate only to instances with this business ID, and assign it to an instance that the message starts")
  private @Nullable String businessId;

  @Mixin private Values variables;
  @Mixin private Tenant tenant;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    var body = Json.object();
    body.put("name", name).put("correlationKey", correlationKey);
    body.put("timeToLive", timeToLive.toMillis());
    if (id != null) body.put("messageId", id);
    if (businessId != null) body.put("businessId", businessId);
    body.put("tenantId", tenant.id());
    body.set("variables", variables.read());
    var answer = new PublishedMessage(server.post("/messages/publication", body));
    if (!output.tookJson(answer)) output.say("Published %s", answer.messageKey());
  }
}
