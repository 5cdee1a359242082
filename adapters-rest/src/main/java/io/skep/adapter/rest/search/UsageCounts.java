package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.skep.adapter.rest.http.JsonWriter;
import io.skep.adapter.rest.http.Permission;
import io.skep.adapter.rest.http.Problem;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Response;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Operator;
import io.skep.domain.search.Tally;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/// How much was done within some time, as far as the history still knows it.
final class UsageCounts implements RouteTable.Source {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity DECISION = Entity.DECISION_INSTANCE;
  private static final Entity TASK = Entity.USER_TASK;

  private final Lookups lookups;

  /// Of one tenant.
  private static final class Usage {
    private long instances;
    private long decisions;
    private final Set<Object> assignees = new HashSet<>();

    private void add(Usage other) {
      instances += other.instances;
      decisions += other.decisions;
      assignees.addAll(other.assignees);
    }

    private void write(JsonWriter out) {
      out.number("processInstances", instances)
          .number("decisionInstances", decisions)
          .number("assignees", assignees.size());
    }
  }

  @Inject
  UsageCounts(Lookups lookups) {
    this.lookups = lookups;
  }

  @Override
  public void addTo(RouteTable table) {
    table.requiring(Permission.LOOK).get("/v2/system/usage-metrics", ReadCall.of(this::count));
  }

  private CompletionStage<Response> count(Request request) {
    long from = time(request, "startTime");
    long to = time(request, "endTime");
    String tenantId = request.query("tenantId");
    boolean withTenants = Boolean.parseBoolean(request.query("withTenants"));
    Lookup lookup = lookups.of(request);
    var outermost =
        Condition.compare(INSTANCE.field("parentProcessInstanceKey"), Operator.EXISTS, false);
    return lookup
        .count(tally(INSTANCE, "startDate", from, to, outermost))
        .thenCombine(
            lookup.count(tally(DECISION, "evaluationDate", from, to, Condition.ALWAYS)),
            (instances, decisions) -> {
              var byTenant = new TreeMap<String, Usage>();
              instances.forEach(group -> of(group, byTenant).instances += group.count());
              decisions.forEach(group -> of(group, byTenant).decisions += group.count());
              return byTenant;
            })
        .thenCombine(
            lookup.count(
                tally(
                    TASK,
                    "creationDate",
                    from,
                    to,
                    Condition.compare(TASK.field("assignee"), Operator.EXISTS, true),
                    TASK.field("assignee"))),
            (byTenant, assignees) -> {
              assignees.forEach(
                  group -> of(group, byTenant).assignees.add(group.values().getLast()));
              if (tenantId != null) byTenant.keySet().removeIf(id -> !id.equals(tenantId));
              return response(byTenant, withTenants);
            });
  }

  private static Tally tally(
      Entity entity, String time, long from, long to, Condition other, Field... by) {
    Condition within =
        Condition.all(
            Condition.compare(entity.field(time), Operator.GREATER_OR_EQUAL, from),
            Condition.compare(entity.field(time), Operator.LESS_OR_EQUAL, to),
            other);
    Field tenant = entity.field("tenantId");
    return new Tally(
        entity, within, by.length == 0 ? List.of(tenant) : List.of(tenant, by[0]), null);
  }

  private static Usage of(Tally.Group group, Map<String, Usage> byTenant) {
    return byTenant.computeIfAbsent((String) group.values().getFirst(), _ -> new Usage());
  }

  private static Response response(Map<String, Usage> byTenant, boolean withTenants) {
    var all = new Usage();
    byTenant.values().forEach(all::add);
    var out = new JsonWriter().open();
    all.write(out);
    out.number("activeTenants", byTenant.size()).open("tenants");
    if (withTenants) {
      byTenant.forEach(
          (id, usage) -> {
            out.open(id);
            usage.write(out);
            out.close();
          });
    }
    return Response.json(out.close().close());
  }

  private static long time(Request request, String name) {
    String said = request.query(name);
    if (said == null) throw Problem.invalid("No %s provided".formatted(name));
    return (long)
        ValueReader.read(
            INSTANCE.field("startDate"), JsonNodeFactory.instance.textNode(said), name);
  }
}
