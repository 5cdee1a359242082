package io.skep.cli.instance;

import io.skep.api.Json;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "business-id",
    description =
        "Assigns a business ID to a running instance that has none. It cannot be changed later.")
public final class AssignBusinessId implements Runnable {
  @Parameters(index = "0", paramLabel = "KEY", description = "Process instance key")
  private long key;

  @Parameters(index = "1", paramLabel = "ID", description = "Business ID, up to 256 characters")
  private String businessId;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    var body = Json.object().put("businessId", businessId);
    var answer = server.post("/process-instances/" + key + "/business-id-assignment", body);
    if (!output.tookJson(answer))
      output.say("Instance %d has the business ID %s", key, Table.whole(businessId));
  }
}
