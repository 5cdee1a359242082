package io.skep.adapter.rest.setting;

import static io.skep.domain.access.PermissionType.CREATE;
import static io.skep.domain.access.PermissionType.DELETE;
import static io.skep.domain.access.PermissionType.UPDATE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.command.Expectations;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.OneCommandHandler;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.ClusterVariableDescribed;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.DeleteClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.UpdateClusterVariable;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.JsonMembers;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;

/// Routes that change cluster variables, which all processes see, or all of one tenant.
public final class ClusterVariableRoutes implements RouteTable.Source {
  /// Entries of metadata, and characters of a key and of a text in them.
  private static final int MAX_METADATA = 100;

  private static final int MAX_KEY = 256;
  private static final int MAX_TEXT = 8_192;

  private final CommandGateway commands;

  @Inject
  ClusterVariableRoutes(CommandGateway commands) {
    this.commands = commands;
  }

  @Override
  public void addTo(RouteTable table) {
    addTo(table, "/v2/cluster-variables/global", false);
    addTo(table, "/v2/cluster-variables/tenants/{tenantId}", true);
  }

  private void addTo(RouteTable table, String path, boolean ofTenant) {
    String one = path + "/{name}";
    table
        .requiring(Operation.CREATE_CLUSTER_VARIABLE)
        .post(path, create(ofTenant))
        .requiring(Operation.UPDATE_CLUSTER_VARIABLE)
        .put(one, update(ofTenant))
        .requiring(Operation.DELETE_CLUSTER_VARIABLE)
        .delete(
            one,
            CommandCall.done(
                commands,
                request ->
                    new DeleteClusterVariable(
                        request.parameter("name"),
                        tenant(request, ofTenant, DELETE, request.parameter("name")))));
  }

  private OneCommandHandler create(boolean ofTenant) {
    return (request, client) -> {
      String name = request.body().neededText("name");
      String tenantId = tenant(request, ofTenant, CREATE, name);
      byte[] value = value(request.body());
      boolean holdsSecrets = holdsSecrets(request.body());
      JsonObject metadata = metadata(request.body());
      CommandCall.of(
              commands,
              _ -> new CreateClusterVariable(name, value, tenantId, holdsSecrets, metadata),
              Answer.class,
              answer -> response(name, value, tenantId, answer))
          .handle(request, client);
    };
  }

  private OneCommandHandler update(boolean ofTenant) {
    return (request, client) -> {
      String name = request.parameter("name");
      String tenantId = tenant(request, ofTenant, UPDATE, name);
      byte[] value = value(request.body());
      String expected = Expectations.ofClusterVariable(request, name);
      boolean hasMetadata = request.body().value("metadata") != null;
      JsonObject metadata = metadata(request.body());
      CommandCall.of(
              commands,
              _ ->
                  new UpdateClusterVariable(name, value, tenantId, hasMetadata, metadata, expected),
              Answer.class,
              answer -> response(name, value, tenantId, answer))
          .handle(request, client);
    };
  }

  /// Empty for a global variable. The role `operate` applies only within the caller's tenants, so
  /// it is not enough to change a variable that other tenants read.
  private static String tenant(
      Request request, boolean ofTenant, PermissionType permission, String name) {
    if (ofTenant) return Tenants.of(request, request.parameter("tenantId"));
    var permit = new Permit(ResourceType.CLUSTER_VARIABLE, permission);
    Caller caller = request.caller();
    if (request.tenants().tenantIds().isEmpty()
        || caller.may(Role.ADMINISTER)
        || caller.grants().reach(permit).has(name)) return "";
    String reason =
        "Expected the permission %s, the role administer or access to all tenants to change a global variable, but the caller has none of them"
            .formatted(permit);
    request.refused(reason);
    throw new Problem(403, "FORBIDDEN", reason);
  }

  private static byte[] value(JsonBody body) {
    byte[] value = body.value("value");
    return value == null ? Json.nullValue() : value;
  }

  private static boolean holdsSecrets(JsonBody body) {
    return switch (body.text("kind", "JSON")) {
      case "JSON" -> false;
      case "SECRET_REFERENCE" -> true;
      default -> throw body.unreadable("kind", "JSON or SECRET_REFERENCE");
    };
  }

  private static JsonObject metadata(JsonBody body) {
    JsonObject metadata = body.object("metadata");
    if (metadata.size() > MAX_METADATA)
      throw Problem.invalid(
          "Expected metadata of %d entries at most, but there are %d"
              .formatted(MAX_METADATA, metadata.size()));
    for (int i = 0; i < metadata.size(); i++) {
      String key = metadata.name(i);
      if (key.length() > MAX_KEY || !JsonMembers.isName(key))
        throw Problem.invalid(
            "Expected keys of metadata to have 1 to %d characters, without quotes, backslashes and control characters, but key %d has not"
                .formatted(MAX_KEY, i + 1));
      byte[] value = metadata.value(i);
      boolean fits =
          value[0] == '"'
              ? Json.unquote(value).length() <= MAX_TEXT
              : Json.isNumber(new String(value, UTF_8));
      if (!fits)
        throw Problem.invalid(
            "Expected metadata '%s' to be a number or a string of %d characters at most, but it is not"
                .formatted(key, MAX_TEXT));
    }
    return metadata;
  }

  private static Response response(String name, byte[] value, String tenantId, Answer answer) {
    var described =
        answer instanceof ClusterVariableDescribed told
            ? told
            : new ClusterVariableDescribed(false, JsonObject.empty());
    return Response.json(
        new JsonWriter()
            .open()
            .text("name", name)
            .text("value", new String(value, UTF_8))
            .text("scope", tenantId.isEmpty() ? "GLOBAL" : "TENANT")
            .textOrNull("tenantId", tenantId)
            .text("kind", described.holdsSecrets() ? "SECRET_REFERENCE" : "JSON")
            .json("metadata", described.metadata())
            .close());
  }
}
