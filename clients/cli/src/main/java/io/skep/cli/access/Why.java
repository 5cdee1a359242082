package io.skep.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
    name = "why",
    description = "Tells why an owner has a permission or not; without one, all that it has.")
public final class Why implements Runnable {
  @Parameters(index = "0", paramLabel = "OWNER", description = Party.OWNERS)
  private String owner;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TYPE",
      description = "Such as process-definition")
  private @Nullable String type;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "ID",
      description = "Of the resource, or '*'")
  private @Nullable String id;

  @Parameters(
      index = "3",
      arity = "0..1",
      paramLabel = "PERMISSION",
      description = "Such as read-process-instance")
  private @Nullable String permission;

  @Mixin private Server server;
  @Mixin private Output output;

  @Override
  public void run() {
    JsonNode answer = server.post("/authorizations/explanation", question());
    if (output.tookJson(answer)) return;
    if (permission != null) output.say("%s", answer.path("allowed").asBoolean() ? "Yes" : "No");
    if (answer.hasNonNull("missing")) output.lines(0, answer.path("missing").asText());
    list("Groups", answer.path("groups"));
    list("Roles", answer.path("roles"));
    if (answer.path("allTenants").asBoolean()) output.say("Tenants: all");
    else list("Tenants", answer.path("tenants"));
    answer.path("notes").forEach(note -> output.lines(0, note.asText()));
    if (!answer.path("reasons").isEmpty())
      output.table(AuthorizationTable.ofReasons(answer.path("reasons")));
    else if (!answer.path("nearMisses").isEmpty()) {
      output.say("These are about another resource or another permission:");
      output.table(AuthorizationTable.ofReasons(answer.path("nearMisses")));
    } else if (permission == null) output.say("No authorizations");
  }

  private ObjectNode question() {
    ObjectNode question = Party.owner(owner).asOwner();
    if (type == null) return question;
    if (permission == null)
      throw new Problem.Misuse(
          "Expected an id and a permission behind the type, but one is missing. '*' is the id of all");
    return question
        .put("resourceType", Party.constant(type))
        .put("resourceId", id)
        .put("permissionType", Party.constant(permission));
  }

  private void list(String name, JsonNode ids) {
    if (!ids.isEmpty()) output.say("%s: %s", name, AuthorizationTable.joined(ids));
  }
}
