package io.skep.adapter.rest.identity;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Memberships;
import io.skep.domain.directory.Memberships.Owner;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.Access;
import io.skep.port.in.access.Operation;
import io.skep.port.in.directory.Asker;
import io.skep.port.in.directory.Explanations;
import io.skep.port.in.directory.Explanations.Explanation;
import io.skep.port.in.directory.Explanations.Question;
import io.skep.port.in.directory.Explanations.Reason;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Routes that explain which authorizations an owner has, and through which memberships.
public final class ExplanationRoutes implements RouteTable.Source {
  private final Access access;
  private final Explanations explanations;

  @Inject
  ExplanationRoutes(Access access, Explanations explanations) {
    this.access = access;
    this.explanations = explanations;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.IDENTIFIED)
        .post("/v2/authentication/me/authorizations/search", DirectoryCall.of(this::searchOwn))
        .post("/v2/authorizations/explanation", DirectoryCall.of(this::explain));
  }

  private CompletionStage<Response> searchOwn(Request request, Asker asker) {
    var search = DirectoryItems.AUTHORIZATIONS.search(request);
    return CompletableFuture.supplyAsync(
        () -> {
          JsonWriter page = DirectoryItems.AUTHORIZATIONS.openPage(search, own(asker));
          return Response.json(
              page.bool("authorizationsEnabled", access.checksAuthorizations()).close());
        },
        Thread::startVirtualThread);
  }

  private List<Authorization> own(Asker asker) {
    return access.standingOf(asker.caller()).memberships().authorizations().stream()
        .sorted(Comparator.comparingLong(Authorization::key))
        .toList();
  }

  private CompletionStage<Response> explain(Request request, Asker asker) {
    return explanations.explain(asker, read(request.body())).thenApply(ExplanationRoutes::write);
  }

  private static Question read(JsonBody body) {
    OwnerType type =
        AuthorizationRoutes.oneOf(
            "ownerType", body.neededText("ownerType"), List.of(OwnerType.values()), Enum::name);
    var owner = new Owner(type, body.neededText("ownerId"));
    String resourceId = body.text("resourceId", "");
    boolean hasPermit =
        body.has("resourceType") || body.has("permissionType") || !resourceId.isEmpty();
    var question = new Question(owner, claims(body), hasPermit ? permit(body) : null, resourceId);
    body.refuseRest();
    return question;
  }

  private static Permit permit(JsonBody body) {
    ResourceType type =
        AuthorizationRoutes.oneOf(
            "resourceType",
            body.neededText("resourceType"),
            List.of(ResourceType.values()),
            Enum::name);
    return new Permit(
        type,
        AuthorizationRoutes.oneOf(
            "permissionType on " + type,
            body.neededText("permissionType"),
            type.permissions(),
            Enum::name));
  }

  private static @Nullable Map<String, Object> claims(JsonBody body) {
    if (!body.has("claims")) return null;
    try {
      return new ObjectMapper()
          .readValue(body.object("claims").text(), new TypeReference<Map<String, Object>>() {});
    } catch (IOException e) {
      throw Problem.invalid("Expected valid token claims, but: " + e.getMessage());
    }
  }

  private static Response write(Explanation explanation) {
    Memberships memberships = explanation.standing().memberships();
    List<String> tenants = explanation.tenants();
    var out =
        new JsonWriter()
            .open()
            .text("ownerType", memberships.self().type().name())
            .text("ownerId", memberships.self().id())
            .texts("groups", memberships.ids(OwnerType.GROUP))
            .texts("roles", memberships.ids(OwnerType.ROLE))
            .texts("mappingRules", memberships.ids(OwnerType.MAPPING_RULE))
            .texts("tenants", tenants == null ? List.of() : tenants)
            .bool("allTenants", tenants == null);
    Boolean isAllowed = explanation.isAllowed();
    if (isAllowed == null) out.nothing("allowed");
    else out.bool("allowed", isAllowed);
    write("reasons", explanation.reasons(), out);
    write("nearMisses", explanation.nearMisses(), out);
    return Response.json(
        out.textOrNull("missing", explanation.missing())
            .texts("notes", explanation.notes())
            .close());
  }

  private static void write(String name, List<Reason> reasons, JsonWriter out) {
    out.openArray(name);
    for (Reason reason : reasons) {
      out.open().openArray("chain");
      for (Owner link : reason.chain())
        out.open().text("type", link.type().name()).text("id", link.id()).close();
      out.closeArray()
          .json("authorization", DirectoryItems.AUTHORIZATIONS.json(reason.authorization()).bytes())
          .close();
    }
    out.closeArray();
  }
}
