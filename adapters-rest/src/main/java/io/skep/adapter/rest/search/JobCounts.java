package io.skep.adapter.rest.search;

import static io.skep.adapter.rest.search.RowPage.column;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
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
import io.skep.domain.search.FieldType;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Operator;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// How many jobs were created, completed and failed within some time: all, by type, by worker, by
/// error.
final class JobCounts implements RouteTable.Source {
  private static final Entity JOB = Entity.JOB;
  private static final Field TYPE = JOB.field("type");
  private static final Field WORKER = JOB.field("worker");
  private static final Field ERROR_CODE = JOB.field("errorCode");
  private static final Field ERROR_MESSAGE = JOB.field("errorMessage");

  /// Jobs that nobody has asked for have an empty one.
  private static final Condition HAS_WORKER = Condition.compare(WORKER, Operator.NOT_EQUAL, "");

  /// Among so many of the newest jobs is looked for when something happened last.
  private static final int NEWEST = 1_000;

  private static final List<Field> OF_ERRORS =
      List.of(
          column(0, "errorCode", FieldType.TEXT),
          column(1, "errorMessage", FieldType.TEXT),
          column(2, "workers", FieldType.INTEGER));

  /// What is counted.
  ///
  /// @param index its place among [#METRICS]
  /// @param time when it happened
  private record Metric(int index, String name, Field time, Condition condition) {

    /// @param window epoch milliseconds: the first that counts, and the first that does not
    private Condition within(long[] window) {
      return Condition.all(
          Condition.compare(time, Operator.GREATER_OR_EQUAL, window[0]),
          Condition.compare(time, Operator.LESS, window[1]),
          condition);
    }
  }

  private static final Metric CREATED =
      new Metric(0, "created", JOB.field("creationTime"), Condition.ALWAYS);
  private static final Metric COMPLETED =
      new Metric(1, "completed", JOB.field("endTime"), Condition.equal(JOB, "state", "COMPLETED"));

  /// Those that were completed afterwards included.
  private static final Metric FAILED =
      new Metric(
          2,
          "failed",
          JOB.field("lastUpdateTime"),
          new Condition.Any(
              List.of(
                  Condition.compare(JOB.field("state"), Operator.IN, "FAILED", "ERROR_THROWN"),
                  Condition.equal(JOB, "hasFailedWithRetriesLeft", true))));

  private static final List<Metric> METRICS = List.of(CREATED, COMPLETED, FAILED);

  /// What became of the jobs of one group.
  private static final class Counts {
    private final long[] count = new long[METRICS.size()];
    private final Long[] lastMs = new Long[METRICS.size()];

    private String json(Metric metric) {
      var out = new JsonWriter().open().number("count", count[metric.index]);
      Long last = lastMs[metric.index];
      if (last == null) out.nothing("lastUpdatedAt");
      else out.time("lastUpdatedAt", last);
      return new String(out.close().bytes(), UTF_8);
    }
  }

  private final Lookups lookups;

  @Inject
  JobCounts(Lookups lookups) {
    this.lookups = lookups;
  }

  @Override
  public void addTo(RouteTable table) {
    String path = "/v2/jobs/statistics/";
    table
        .requiring(Permission.LOOK)
        .get(path + "global", ReadCall.of(this::ofAll))
        .post(path + "by-types", ReadCall.of(this::byType))
        .post(path + "by-workers", ReadCall.of(this::byWorker))
        .post(path + "errors", ReadCall.of(this::byError));
  }

  private CompletionStage<Response> ofAll(Request request) {
    long[] window = {
      time(text(request.query("from")), "from"), time(text(request.query("to")), "to")
    };
    String type = request.query("jobType");
    Condition filter = type == null ? Condition.ALWAYS : Condition.equal(JOB, "type", type);
    Lookup lookup = lookups.of(request);
    return count(lookup, window, filter, JOB.field("tenantId"))
        .thenApply(
            groups -> {
              var all = new Counts();
              groups.values().forEach(counts -> add(counts, all));
              var out = new JsonWriter().open();
              for (Metric metric : METRICS) out.json(metric.name, all.json(metric).getBytes(UTF_8));
              return Response.json(out.bool("isIncomplete", false).close());
            });
  }

  private static void add(Counts some, Counts all) {
    for (int i = 0; i < all.count.length; i++) {
      all.count[i] += some.count[i];
      if (all.lastMs[i] == null || (some.lastMs[i] != null && some.lastMs[i] > all.lastMs[i]))
        all.lastMs[i] = some.lastMs[i];
    }
  }

  private CompletionStage<Response> byType(Request request) {
    JsonNode filter = filter(request, Set.of("from", "to", "jobType"));
    long[] window = window(filter);
    Condition type = compare(TYPE, filter, "jobType");
    Lookup lookup = lookups.of(request);
    return count(lookup, window, type, TYPE)
        .thenCombine(
            lookup.count(
                new Tally(
                    JOB,
                    Condition.all(CREATED.within(window), type, HAS_WORKER),
                    List.of(TYPE),
                    WORKER)),
            (groups, workers) -> {
              Map<Object, Long> byType = new HashMap<>();
              for (Tally.Group group : workers)
                byType.put(group.values().getFirst(), group.count());
              return page(request, "jobType", groups, byType);
            });
  }

  private CompletionStage<Response> byWorker(Request request) {
    JsonNode filter = filter(request, Set.of("from", "to", "jobType"));
    Condition condition =
        Condition.all(compare(TYPE, needed(filter, "jobType"), "jobType"), HAS_WORKER);
    return count(lookups.of(request), window(filter), condition, WORKER)
        .thenApply(groups -> page(request, "worker", groups, null));
  }

  private CompletionStage<Response> byError(Request request) {
    JsonNode filter = filter(request, Set.of("from", "to", "jobType", "errorCode", "errorMessage"));
    Condition condition =
        Condition.all(
            FAILED.within(window(filter)),
            compare(TYPE, needed(filter, "jobType"), "jobType"),
            compare(ERROR_CODE, filter, "errorCode"),
            compare(ERROR_MESSAGE, filter, "errorMessage"));
    return lookups
        .of(request)
        .count(new Tally(JOB, condition, List.of(ERROR_CODE, ERROR_MESSAGE), WORKER))
        .thenApply(
            groups -> {
              List<Hit> rows = new ArrayList<>();
              for (Tally.Group group : groups)
                rows.add(
                    new Hit(
                        rows.size(),
                        List.of(
                            orNothing(group.values().get(0)),
                            orNothing(group.values().get(1)),
                            group.count())));
              return Response.json(
                  RowPage.of(OF_ERRORS, rows, ReadCall.body(request)).write(OF_ERRORS));
            });
  }

  private static Object orNothing(Object text) {
    return text == null ? "" : text;
  }

  // ---- counts

  /// By the values of a field, in their order.
  private CompletionStage<Map<String, Counts>> count(
      Lookup lookup, long[] window, Condition filter, Field by) {
    CompletionStage<Map<String, Counts>> counted =
        CompletableFuture.completedFuture(new TreeMap<>());
    for (Metric metric : METRICS) {
      Condition condition = Condition.all(metric.within(window), filter);
      var newest =
          new Search(
              JOB, condition, List.of(new Order(metric.time, true)), Page.first(NEWEST), false);
      counted =
          counted
              .thenCombine(
                  lookup.count(new Tally(JOB, condition, List.of(by), null)),
                  (groups, found) -> {
                    for (Tally.Group group : found)
                      of(groups, group.values().getFirst()).count[metric.index] = group.count();
                    return groups;
                  })
              .thenCombine(
                  lookup.search(newest),
                  (groups, found) -> {
                    for (Hit job : found.hits().reversed())
                      of(groups, job.value(by)).lastMs[metric.index] =
                          (Long) job.value(metric.time);
                    return groups;
                  });
    }
    return counted;
  }

  private static Counts of(Map<String, Counts> groups, Object value) {
    return groups.computeIfAbsent(String.valueOf(orNothing(value)), _ -> new Counts());
  }

  /// @param workers by group, `null` if that is of no interest
  private static Response page(
      Request request, String by, Map<String, Counts> groups, Map<Object, Long> workers) {
    var columns = new ArrayList<Field>();
    columns.add(column(0, by, FieldType.TEXT));
    for (Metric metric : METRICS) columns.add(column(columns.size(), metric.name, FieldType.JSON));
    if (workers != null) columns.add(column(columns.size(), "workers", FieldType.INTEGER));
    List<Hit> rows = new ArrayList<>();
    groups.forEach(
        (group, counts) -> {
          var values = new ArrayList<Object>(List.of(group));
          for (Metric metric : METRICS) values.add(counts.json(metric));
          if (workers != null) values.add(workers.getOrDefault(group, 0L));
          rows.add(new Hit(rows.size(), values));
        });
    return Response.json(RowPage.of(columns, rows, ReadCall.body(request)).write(columns));
  }

  // ---- the request

  private static JsonNode filter(Request request, Set<String> names) {
    JsonNode body = ReadCall.body(request);
    if (body == null) return JsonNodeFactory.instance.objectNode();
    SearchReader.checkNames(body, Set.of("filter", "page"), "");
    if (!body.path("filter").isObject()) return JsonNodeFactory.instance.objectNode();
    SearchReader.checkNames(body.get("filter"), names, "filter.");
    return body.get("filter");
  }

  private static JsonNode needed(JsonNode filter, String name) {
    if (filter.path(name).isTextual()) return filter;
    throw Problem.invalid("No filter.%s provided".formatted(name));
  }

  private static Condition compare(Field field, JsonNode filter, String name) {
    return filter.has(name)
        ? new ComparisonReader(field, false).read(filter.get(name), "filter." + name)
        : Condition.ALWAYS;
  }

  private static long[] window(JsonNode filter) {
    return new long[] {
      time(filter.path("from"), "filter.from"), time(filter.path("to"), "filter.to")
    };
  }

  private static JsonNode text(String value) {
    return JsonNodeFactory.instance.textNode(value);
  }

  private static long time(JsonNode said, String at) {
    if (said == null || said.isMissingNode() || said.isNull())
      throw Problem.invalid("No %s provided".formatted(at));
    return (long) ValueReader.read(JOB.field("creationTime"), said, at);
  }
}
