package io.skep.cli.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.Explanation;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "why",
    description = {
      "Explains whether an owner has a permission, or lists all of the owner's permissions.",
      "The exit code is 0 whether or not the action is allowed. In a script, read 'allowed' from --json."
    })
public final class Why implements Runnable {
  @Parameters(index = "0", paramLabel = "OWNER", description = OwnerArgument.OWNERS)
  private String owner;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TYPE",
      description = "Resource type, such as process-definition")
  private @Nullable String type;

  @Parameters(index = "2", arity = "0..1", paramLabel = "ID", description = "Resource ID, or '*'")
  private @Nullable String id;

  @Parameters(
      index = "3",
      arity = "0..1",
      paramLabel = "PERMISSION",
      description = "Permission, such as read-process-instance")
  private @Nullable String permission;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    var answer = new Explanation(server.post("/authorizations/explanation", question()));
    if (output.tookJson(answer)) return;
    if (permission != null) output.say("%s", answer.allowed() ? "Yes" : "No");
    if (answer.hasMissing()) output.lines(0, answer.missing());
    list("Groups", answer.groups());
    list("Roles", answer.roles());
    if (answer.allTenants()) output.say("Tenants: all");
    else list("Tenants", answer.tenants());
    answer.notes().forEach(note -> output.lines(0, note));
    if (!answer.reasons().isEmpty()) output.table(AuthorizationTable.ofReasons(answer.reasons()));
    else if (!answer.nearMisses().isEmpty()) {
      output.say("These authorizations apply to a different resource or permission:");
      output.table(AuthorizationTable.ofReasons(answer.nearMisses()));
    } else if (permission == null) output.say("No authorizations");
  }

  private ObjectNode question() {
    ObjectNode question = OwnerArgument.owner(owner).asOwner();
    if (type == null) return question;
    if (permission == null)
      throw new Problem.Misuse(
          "Add a resource ID and a permission after the type. Use '*' for all resources");
    return question
        .put("resourceType", OwnerArgument.constant(type))
        .put("resourceId", id)
        .put("permissionType", OwnerArgument.constant(permission));
  }

  private void list(String name, List<String> ids) {
    if (!ids.isEmpty()) output.say("%s: %s", name, String.join(", ", ids));
  }
}
