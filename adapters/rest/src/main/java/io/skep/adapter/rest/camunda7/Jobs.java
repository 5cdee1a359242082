package io.skep.adapter.rest.camunda7;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TimerFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.Queries;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// The calls under `/job`. [JobItem] says what counts as a job.
record Jobs(V2Calls v2, Queries queries, CommandTargets targets, NextWaitStates waitStates) {
  private static final String TIMER = "POST /v2/timers/{timerKey}";

  void addTo(Endpoints endpoints) {
    for (String method : List.of("GET", "POST")) {
      endpoints.add(Operation.SEARCH_INSTANCES, method + " /job", this::list);
      endpoints.add(
          Operation.SEARCH_INSTANCES,
          method + " /job/count",
          request -> Listing.count(query(request).count()));
    }
    endpoints.add(Operation.READ_INSTANCE, "GET /job/{id}", this::get);
    endpoints.addCommand(
        Operation.MODIFY_INSTANCE,
        "POST /job/{id}/execute",
        request -> sendToTimer(request, "/trigger", new JsonWriter().open()));
    endpoints.addCommand(Operation.MODIFY_INSTANCE, "PUT /job/{id}/duedate", this::reschedule);
    endpoints.add(Operation.UPDATE_INSTANCE, "PUT /job/{id}/retries", this::setRetries);
  }

  private JobQuery query(Request request) {
    var query = new JobQuery(request, queries);
    waitStates.await(request, query.instanceIds(), List.of());
    return query;
  }

  private Response list(Request request) {
    var out = new JsonWriter().openArray();
    json(request, query(request).page()).forEach(out::jsonItem);
    return Response.json(out.closeArray());
  }

  private Response get(Request request) {
    EngineError missing = missing(request, "Job");
    long key = missing.keyOf(request.parameter("id"));
    for (Entity kind : JobItem.KINDS) {
      Hit hit;
      try {
        hit = ReadCall.await(queries.one(request.tenants(), kind, key));
      } catch (Problem e) {
        if (e.status() == 404) continue;
        throw e;
      }
      var item = new JobItem(kind, hit);
      var search = openItem(kind, key);
      if (item.isListed()
          && !ReadCall.await(queries.search(request.tenants(), search)).hits().isEmpty())
        return Response.json(json(request, List.of(item)).getFirst());
    }
    throw missing;
  }

  private static Search openItem(Entity kind, long key) {
    Condition named = Condition.compare(kind.key(), Operator.EQUAL, key);
    return new Search(
        kind, Condition.all(named, JobItem.isOpen(kind)), List.of(), Page.first(1), false);
  }

  /// Only a timer has its version and suspension. For other jobs, they are in the instance.
  private List<byte[]> json(Request request, List<JobItem> items) {
    List<Long> keys =
        items.stream()
            .filter(each -> each.kind() != Entity.TIMER)
            .map(each -> requireNonNull(each.instanceKey()))
            .distinct()
            .toList();
    var instances = new HashMap<Long, Hit>();
    if (!keys.isEmpty()) {
      Condition named = ProcessInstanceFields.PROCESS_INSTANCE_KEY.in(keys);
      for (Hit each :
          ReadCall.await(queries.all(request.tenants(), Entity.PROCESS_INSTANCE, named, false)))
        instances.put(each.id(), each);
    }
    var json = new ArrayList<byte[]>();
    for (JobItem each : items) {
      Hit instance = instances.get(each.instanceKey());
      if (each.kind() == Entity.TIMER)
        json.add(
            each.json(
                TimerFields.PROCESS_DEFINITION_VERSION.of(each.hit()),
                Boolean.TRUE.equals(TimerFields.IS_SUSPENDED.of(each.hit()))));
      else if (instance != null)
        json.add(
            each.json(
                ProcessInstanceFields.PROCESS_DEFINITION_VERSION.of(instance),
                ProcessInstanceFields.STATE.of(instance) == ProcessInstanceState.SUSPENDED));
    }
    return json;
  }

  /// As in Camunda 7, new retries also resolve the job's incident.
  private Response setRetries(Request request) {
    JsonBody body = request.body();
    int retries = body.smallNumber("retries", 0);
    if (retries < 1) throw body.unreadable("retries", "1 or more");
    Dtos.refuseUnread(body);
    EngineError missing = missing(request, "Delegate, listener or failed job");
    long key = missing.keyOf(request.parameter("id"));
    boolean isJob = !find(request, openItem(Entity.JOB, key)).isEmpty();
    Condition own =
        Condition.all(
            (isJob ? IncidentFields.JOB_KEY : IncidentFields.INCIDENT_KEY).equalTo(key),
            JobItem.isOpen(Entity.INCIDENT));
    List<Hit> incidents =
        find(request, new Search(Entity.INCIDENT, own, List.of(), Page.first(1), false));
    if (!isJob && incidents.isEmpty()) throw missing;
    if (isJob) {
      JsonWriter change = new JsonWriter().open().open("changeset").number("retries", retries);
      missing.ifNotFound(() -> v2.send(request, "PATCH /v2/jobs/{jobKey}", key, change.close()));
    }
    for (Hit each : incidents)
      v2.send(
          request,
          "POST /v2/incidents/{incidentKey}/resolution",
          each.id(),
          new JsonWriter().open());
    return Response.done();
  }

  private List<Hit> find(Request request, Search search) {
    return ReadCall.await(targets.search(request.tenants(), search));
  }

  private Response reschedule(Request request) {
    JsonBody body = request.body();
    OffsetDateTime time = EngineDates.parse(body.neededText("duedate"));
    if (time == null) throw body.unreadable("duedate", EngineDates.EXAMPLE);
    Dtos.refuseUnread(body);
    JsonWriter change = new JsonWriter().open().text("dueDate", time.toInstant().toString());
    return sendToTimer(request, "/rescheduling", change);
  }

  private Response sendToTimer(Request request, String action, JsonWriter body) {
    EngineError missing = missing(request, "Timer job");
    long key = missing.keyOf(request.parameter("id"));
    missing.ifNotFound(() -> v2.send(request, TIMER + action, key, body));
    return Response.done();
  }

  private static EngineError missing(Request request, String what) {
    return new EngineError(
        404,
        EngineError.INVALID_REQUEST,
        "%s with id %s does not exist".formatted(what, request.parameter("id")));
  }
}
