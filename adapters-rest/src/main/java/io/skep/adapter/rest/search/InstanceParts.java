package io.skep.adapter.rest.search;

import io.skep.adapter.rest.http.JsonWriter;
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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// What belongs to one process instance: flows taken, those who called it, incidents.
final class InstanceParts implements RouteTable.Source {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity ELEMENT = Entity.ELEMENT_INSTANCE;
  private static final Field PARENT = INSTANCE.field("parentProcessInstanceKey");

  private final Lookups lookups;

  @Inject
  InstanceParts(Lookups lookups) {
    this.lookups = lookups;
  }

  @Override
  public void addTo(RouteTable table) {
    String path = "/v2/process-instances/{key}";
    table
        .requiring(Permission.LOOK)
        .get(path + "/sequence-flows", ReadCall.of(this::flows))
        .get(path + "/call-hierarchy", ReadCall.of(this::callers))
        .post(path + "/incidents/search", ReadCall.of(this::incidents))
        .post(
            "/v2/element-instances/{key}/incidents/search", ReadCall.of(this::incidentsOfElement));
  }

  private CompletionStage<Hit> instance(Lookup lookup, Object key) {
    return lookup.one(INSTANCE, "process instance", key);
  }

  private CompletionStage<Response> flows(Request request) {
    long key = request.key("key");
    Lookup lookup = lookups.of(request);
    return instance(lookup, key)
        .thenCompose(
            _ ->
                lookup.all(
                    Entity.SEQUENCE_FLOW,
                    Condition.equal(Entity.SEQUENCE_FLOW, "processInstanceKey", key),
                    false))
        .thenApply(flows -> Response.json(PageWriter.items(Entity.SEQUENCE_FLOW, flows)));
  }

  // ---- callers

  private CompletionStage<Response> callers(Request request) {
    Lookup lookup = lookups.of(request);
    return instance(lookup, request.key("key"))
        .thenCompose(instance -> callers(lookup, instance, new ArrayList<>()))
        .thenApply(InstanceParts::hierarchy);
  }

  /// The outermost caller first, the instance itself last.
  private CompletionStage<List<Hit>> callers(Lookup lookup, Hit instance, List<Hit> found) {
    found.addFirst(instance);
    Object parent = instance.value(PARENT);
    if (parent == null) return CompletableFuture.completedFuture(found);
    return lookup
        .all(INSTANCE, Condition.equal(INSTANCE, "processInstanceKey", parent), false)
        // It may have ended so long ago that it is not kept any more.
        .thenCompose(
            parents ->
                parents.isEmpty()
                    ? CompletableFuture.completedFuture(found)
                    : callers(lookup, parents.getFirst(), found));
  }

  private static Response hierarchy(List<Hit> instances) {
    var out = new JsonWriter().openArray();
    for (Hit instance : instances) {
      String name = (String) instance.value(INSTANCE.field("processDefinitionName"));
      String id = (String) instance.value(INSTANCE.field("processDefinitionId"));
      out.open()
          .key("processInstanceKey", (long) instance.value(INSTANCE.key()))
          .key(
              "processDefinitionKey", (long) instance.value(INSTANCE.field("processDefinitionKey")))
          .text("processDefinitionName", name == null ? id : name)
          .close();
    }
    return Response.json(out.closeArray());
  }

  // ---- incidents

  /// Those of called instances included.
  private CompletionStage<Response> incidents(Request request) {
    long key = request.key("key");
    // Read first: what is wrong with the request is told whether there is such an instance or not.
    SearchReader.read(Entity.INCIDENT, ReadCall.body(request), false);
    Lookup lookup = lookups.of(request);
    return instance(lookup, key)
        .thenCompose(_ -> lookup.family(INSTANCE, PARENT, List.of(key)))
        .thenCompose(
            instances ->
                incidents(
                    request, Lookup.in(Entity.INCIDENT.field("processInstanceKey"), instances)));
  }

  /// Those of what is in the element, and of instances called there, included.
  private CompletionStage<Response> incidentsOfElement(Request request) {
    long key = request.key("key");
    SearchReader.read(Entity.INCIDENT, ReadCall.body(request), false);
    Lookup lookup = lookups.of(request);
    return lookup
        .one(ELEMENT, "element instance", key)
        .thenCompose(
            _ -> lookup.family(ELEMENT, ELEMENT.field("elementInstanceScopeKey"), List.of(key)))
        .thenCompose(
            elements ->
                lookup
                    .all(
                        INSTANCE,
                        Lookup.in(INSTANCE.field("parentElementInstanceKey"), elements),
                        false)
                    .thenCompose(
                        called ->
                            lookup.family(INSTANCE, PARENT, Lookup.keys(called, INSTANCE.key())))
                    .thenCompose(
                        instances ->
                            incidents(
                                request,
                                new Condition.Any(
                                    List.of(
                                        Lookup.in(
                                            Entity.INCIDENT.field("elementInstanceKey"), elements),
                                        Lookup.in(
                                            Entity.INCIDENT.field("processInstanceKey"),
                                            instances))))));
  }

  private CompletionStage<Response> incidents(Request request, Condition among) {
    Search search = SearchReader.read(Entity.INCIDENT, ReadCall.body(request), among, false);
    return lookups
        .of(request)
        .search(search)
        .thenApply(hits -> Response.json(PageWriter.page(search, hits)));
  }
}
