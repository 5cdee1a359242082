package io.skep.adapter.rest.statistics;

import static io.skep.domain.view.JobFields.TYPE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.Columns;
import io.skep.adapter.rest.search.ComparisonReader;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.adapter.rest.search.ValueReader;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.JobStatistics;
import io.skep.port.in.query.JobStatistics.Counts;
import io.skep.port.in.query.JobStatistics.OfError;
import io.skep.port.in.query.JobStatistics.OfType;
import io.skep.port.in.query.JobStatistics.OfWorker;
import io.skep.port.in.query.JobStatistics.Window;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Statistics of jobs created, completed and failed within a period: in total, by type, by worker,
/// by error.
public final class JobCounts implements RouteTable.Source {
  private static final Columns<OfType> BY_TYPE =
      withCounts(new Columns<OfType>().add("jobType", FieldType.TEXT, OfType::type), OfType::counts)
          .add("workers", FieldType.INTEGER, OfType::workers);

  private static final Columns<OfWorker> BY_WORKER =
      withCounts(
          new Columns<OfWorker>().add("worker", FieldType.TEXT, OfWorker::worker),
          OfWorker::counts);

  private static final Columns<OfError> BY_ERROR =
      new Columns<OfError>()
          .add("errorCode", FieldType.TEXT, OfError::code)
          .add("errorMessage", FieldType.TEXT, OfError::message)
          .add("workers", FieldType.INTEGER, OfError::workers);

  private static final Window ALL_TIME = new Window(0, Long.MAX_VALUE);

  private final JobStatistics statistics;

  @Inject
  public JobCounts(JobStatistics statistics) {
    this.statistics = statistics;
  }

  @Override
  public void addTo(RouteTable table) {
    String path = "/v2/jobs/statistics/";
    table
        .requiring(Operation.READ_JOB_METRICS)
        .get(path + "global", ReadCall.of(this::ofAll))
        .post(path + "by-types", ReadCall.of(this::byType))
        .post(path + "by-workers", ReadCall.of(this::byWorker))
        .post(path + "errors", ReadCall.of(this::byError));
  }

  private CompletionStage<Response> ofAll(Request request) {
    var window =
        new Window(
            time(text(request.query("from")), "from"), time(text(request.query("to")), "to"));
    String type = request.query("jobType");
    Condition filter = type == null ? Condition.ALWAYS : TYPE.equalTo(type);
    return statistics.total(request.tenants(), window, filter).thenApply(JobCounts::response);
  }

  private CompletionStage<Response> byType(Request request) {
    JsonNode filter = filter(request, Set.of("from", "to", "jobType"));
    Window window = filter.isEmpty() ? ALL_TIME : window(filter);
    return statistics
        .byType(request.tenants(), window, compare(TYPE, filter, "jobType"))
        .thenApply(types -> BY_TYPE.page(types, ReadCall.body(request)));
  }

  private CompletionStage<Response> byWorker(Request request) {
    JsonNode filter = filter(request, Set.of("from", "to", "jobType"));
    Condition type = compare(TYPE, needed(filter, "jobType"), "jobType");
    return statistics
        .byWorker(request.tenants(), window(filter), type)
        .thenApply(workers -> BY_WORKER.page(workers, ReadCall.body(request)));
  }

  private CompletionStage<Response> byError(Request request) {
    JsonNode filter = filter(request, Set.of("from", "to", "jobType", "errorCode", "errorMessage"));
    Window window = window(filter);
    Condition condition =
        Condition.all(
            compare(TYPE, needed(filter, "jobType"), "jobType"),
            compare(JobFields.ERROR_CODE, filter, "errorCode"),
            compare(JobFields.ERROR_MESSAGE, filter, "errorMessage"));
    return statistics
        .byError(request.tenants(), window, condition)
        .thenApply(errors -> BY_ERROR.page(errors, ReadCall.body(request)));
  }

  // ---- the answer

  private static Response response(JobStatistics.Total total) {
    Counts counts = total.counts();
    return Response.json(
        new JsonWriter()
            .open()
            .json("created", json(counts.created()).getBytes(UTF_8))
            .json("completed", json(counts.completed()).getBytes(UTF_8))
            .json("failed", json(counts.failed()).getBytes(UTF_8))
            .bool("isIncomplete", total.isIncomplete())
            .close());
  }

  private static <T> Columns<T> withCounts(Columns<T> columns, Function<T, Counts> counts) {
    return columns
        .add("created", FieldType.JSON, row -> json(counts.apply(row).created()))
        .add("completed", FieldType.JSON, row -> json(counts.apply(row).completed()))
        .add("failed", FieldType.JSON, row -> json(counts.apply(row).failed()));
  }

  private static String json(JobStatistics.Metric metric) {
    var out = new JsonWriter().open().number("count", metric.count());
    if (metric.lastMs() == null) out.nothing("lastUpdatedAt");
    else out.time("lastUpdatedAt", metric.lastMs());
    return new String(out.close().bytes(), UTF_8);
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

  private static Window window(JsonNode filter) {
    return new Window(
        time(filter.path("from"), "filter.from"), time(filter.path("to"), "filter.to"));
  }

  private static JsonNode text(@Nullable String value) {
    return JsonNodeFactory.instance.textNode(value);
  }

  private static long time(JsonNode said, String at) {
    if (said == null || said.isMissingNode() || said.isNull())
      throw Problem.invalid("No %s provided".formatted(at));
    return ValueReader.date(said, at);
  }
}
