package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Permission;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Response;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Search;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Variables as a user task sees them: its own, and those of all that it is in.
final class TaskRoutes implements RouteTable.Source {
  private static final Entity TASK = Entity.USER_TASK;
  private static final Entity ELEMENT = Entity.ELEMENT_INSTANCE;
  private static final Entity VARIABLE = Entity.VARIABLE;
  private static final Field SCOPE = VARIABLE.field("scopeKey");

  private final Lookups lookups;

  @Inject
  TaskRoutes(Lookups lookups) {
    this.lookups = lookups;
  }

  @Override
  public void addTo(RouteTable table) {
    String path = "/v2/user-tasks/{key}";
    table
        .requiring(Permission.LOOK)
        .post(path + "/variables/search", ReadCall.of(this::variables))
        .post(path + "/effective-variables/search", ReadCall.of(this::effectiveVariables));
  }

  private CompletionStage<Response> variables(Request request) {
    JsonNode body = ReadCall.body(request);
    boolean whole = ReadCall.wantsWhole(request);
    SearchReader.read(VARIABLE, body, whole);
    Lookup lookup = lookups.of(request);
    return scopes(lookup, request)
        .thenCompose(
            scopes -> {
              Search search = SearchReader.read(VARIABLE, body, Lookup.in(SCOPE, scopes), whole);
              return lookup
                  .search(search)
                  .thenApply(hits -> Response.json(PageWriter.page(search, hits)));
            });
  }

  /// One for each name: the innermost.
  private CompletionStage<Response> effectiveVariables(Request request) {
    JsonNode body = ReadCall.body(request);
    boolean whole = ReadCall.wantsWhole(request);
    Condition filter = SearchReader.read(VARIABLE, body, whole).condition();
    Lookup lookup = lookups.of(request);
    return scopes(lookup, request)
        .thenCompose(
            scopes ->
                lookup
                    .all(VARIABLE, Condition.all(Lookup.in(SCOPE, scopes), filter), whole)
                    .thenApply(found -> innermost(found, scopes)))
        .thenApply(
            found -> Response.json(RowPage.of(VARIABLE.fields(), found, body).write(VARIABLE)));
  }

  private static List<Hit> innermost(List<Hit> variables, List<Long> scopes) {
    Map<Object, Hit> byName = new LinkedHashMap<>();
    for (Hit variable : variables) {
      byName.merge(
          variable.value(VARIABLE.field("name")),
          variable,
          (a, b) -> scopes.indexOf(a.value(SCOPE)) <= scopes.indexOf(b.value(SCOPE)) ? a : b);
    }
    return List.copyOf(byName.values());
  }

  /// The task's element instance, what that is in, and so on up to the process instance.
  private CompletionStage<List<Long>> scopes(Lookup lookup, Request request) {
    return lookup
        .one(TASK, "user task", request.key("key"))
        .thenCompose(
            task ->
                scopes(
                    lookup,
                    (long) task.value(TASK.field("elementInstanceKey")),
                    (long) task.value(TASK.field("processInstanceKey")),
                    new ArrayList<>()));
  }

  private CompletionStage<List<Long>> scopes(
      Lookup lookup, long scope, long instance, List<Long> found) {
    found.add(scope);
    if (scope == instance) return CompletableFuture.completedFuture(found);
    return lookup
        .all(ELEMENT, Condition.equal(ELEMENT, "elementInstanceKey", scope), false)
        .thenCompose(
            elements -> {
              Object outer =
                  elements.isEmpty()
                      ? null
                      : elements.getFirst().value(ELEMENT.field("elementInstanceScopeKey"));
              return scopes(lookup, outer == null ? instance : (long) outer, instance, found);
            });
  }
}
