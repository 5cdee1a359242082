package io.skep.cli.instance;

import io.skep.api.Json;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "business-id",
    description = "Gives a business id to a running instance that has none. It cannot be changed.")
public final class AssignBusinessId implements Runnable {
  @Parameters(index = "0", paramLabel = "KEY", description = "Of the instance")
  private long key;

  @Parameters(index = "1", paramLabel = "ID", description = "Up to 256 characters")
  private String businessId;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var body = Json.object().put("businessId", businessId);
    var answer = server.post("/process-instances/" + key + "/business-id-assignment", body);
    if (!output.tookJson(answer))
      output.say("Instance %d has the business id %s", key, Table.whole(businessId));
  }
}
