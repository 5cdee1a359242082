package io.skep.cli.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.AuthorizationCreated;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "grant",
    description = {
      "Grants an owner permissions on a resource.",
      "Types and permissions have the names of the API, and can also be written in lowercase with hyphens."
    })
public final class Grant implements Runnable {
  @Parameters(index = "0", paramLabel = "OWNER", description = OwnerArgument.OWNERS)
  private String owner;

  @Parameters(
      index = "1",
      paramLabel = "TYPE",
      description = "Resource type, such as process-definition")
  private String type;

  @Parameters(
      index = "2",
      paramLabel = "ID",
      description =
          "Resource ID, or '*'. For user-task: assignee, candidateUsers, candidateGroups or '*'")
  private String id;

  @Parameters(
      index = "3..*",
      arity = "1..*",
      split = ",",
      paramLabel = "PERMISSION",
      description = "Permission, such as read-process-instance")
  private List<String> permissions;

  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    String resourceType = OwnerArgument.constant(type);
    boolean isProperty = resourceType.equals("USER_TASK") && !id.equals("*");
    ObjectNode body =
        OwnerArgument.owner(owner)
            .asOwner()
            .put("resourceType", resourceType)
            .put(isProperty ? "resourcePropertyName" : "resourceId", id);
    permissions.stream()
        .map(OwnerArgument::constant)
        .forEach(body.putArray("permissionTypes")::add);
    var answer = new AuthorizationCreated(server.post("/authorizations", body));
    if (!output.tookJson(answer)) output.say("Created authorization %s", answer.authorizationKey());
  }
}
