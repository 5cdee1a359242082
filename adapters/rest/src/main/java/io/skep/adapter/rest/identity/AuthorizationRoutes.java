package io.skep.adapter.rest.identity;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.directory.Authorization;
import io.skep.domain.search.ListSearch;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.directory.Asker;
import io.skep.port.in.directory.DirectoryChanges;
import io.skep.port.in.directory.DirectoryReads;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// Routes of authorizations.
public final class AuthorizationRoutes implements RouteTable.Source {
  private static final String KEY = "authorizationKey";
  private static final String ONE = "/v2/authorizations/{authorizationKey}";

  private final DirectoryReads reads;
  private final DirectoryChanges changes;

  @Inject
  AuthorizationRoutes(DirectoryReads reads, DirectoryChanges changes) {
    this.reads = reads;
    this.changes = changes;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.SEARCH_AUTHORIZATIONS)
        .post("/v2/authorizations/search", DirectoryCall.of(this::search))
        .requiring(Operation.READ_AUTHORIZATION)
        .get(ONE, DirectoryCall.of(this::one))
        .requiring(Operation.CREATE_AUTHORIZATION)
        .post("/v2/authorizations", DirectoryCall.of(this::create))
        .requiring(Operation.UPDATE_AUTHORIZATION)
        .put(
            ONE,
            DirectoryCall.done(
                (request, asker) ->
                    changes.updateAuthorization(asker, read(request.key(KEY), request.body()))))
        .requiring(Operation.DELETE_AUTHORIZATION)
        .delete(
            ONE,
            DirectoryCall.done(
                (request, asker) -> changes.deleteAuthorization(asker, request.key(KEY))));
  }

  private CompletionStage<Response> search(Request request, Asker asker) {
    ListSearch<Authorization> search = DirectoryItems.AUTHORIZATIONS.search(request);
    List<Object> owners = search.valuesOf("ownerId");
    return DirectoryCall.page(
        DirectoryItems.AUTHORIZATIONS,
        search,
        owners == null
            ? reads.authorizations(asker)
            : reads.authorizationsOf(asker, owners.stream().map(String.class::cast).toList()));
  }

  private CompletionStage<Response> one(Request request, Asker asker) {
    return reads
        .authorization(asker, request.key(KEY))
        .thenApply(one -> DirectoryItems.AUTHORIZATIONS.item(200, one));
  }

  private CompletionStage<Response> create(Request request, Asker asker) {
    return changes
        .createAuthorization(asker, read(0, request.body()))
        .thenApply(key -> Response.json(201, new JsonWriter().open().key(KEY, key).close()));
  }

  private static Authorization read(long key, JsonBody body) {
    OwnerType ownerType =
        oneOf("ownerType", body.neededText("ownerType"), List.of(OwnerType.values()), Enum::name);
    ResourceType type =
        oneOf(
            "resourceType",
            body.neededText("resourceType"),
            List.of(ResourceType.values()),
            Enum::name);
    String property = body.text("resourcePropertyName", "");
    var authorization =
        new Authorization(
            key,
            ownerType,
            body.neededText("ownerId"),
            type,
            body.text("resourceId", ""),
            property.isEmpty()
                ? null
                : oneOf(
                    "resourcePropertyName",
                    property,
                    List.of(TaskProperty.values()),
                    TaskProperty::outwardName),
            body.texts("permissionTypes").stream()
                .map(
                    name ->
                        oneOf(
                            "each of permissionTypes on " + type,
                            name,
                            type.permissions(),
                            Enum::name))
                .toList());
    body.refuseRest();
    return authorization;
  }

  static <T> T oneOf(String field, String said, List<T> all, Function<T, String> name) {
    for (T each : all) if (name.apply(each).equals(said)) return each;
    throw Problem.invalid(
        "Expected %s to be one of %s, but it is '%s'"
            .formatted(field, all.stream().map(name).toList(), said));
  }
}
