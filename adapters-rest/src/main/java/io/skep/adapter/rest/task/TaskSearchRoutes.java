package io.skep.adapter.rest.task;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ItemWriter;
import io.skep.adapter.rest.search.PageWriter;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.adapter.rest.search.SearchReader;
import io.skep.adapter.rest.search.ValueReader;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Routes that find tasks of both implementations, with what depends on who asks.
public final class TaskSearchRoutes implements RouteTable.Source {
  private static final String IS_FOR_ME = "isForMe";
  private static final String HAS_UNKNOWN_ASSIGNEE = "hasUnknownAssignee";

  private final Queries queries;
  private final Inbox inbox;

  @Inject
  public TaskSearchRoutes(Queries queries, Inbox inbox) {
    this.queries = queries;
    this.inbox = inbox;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.SEARCH_TASKS)
        .post("/v2/tasks/search", ReadCall.of(this::search))
        .requiring(Operation.READ_TASK)
        .get("/v2/tasks/{key}", ReadCall.of(this::get));
  }

  private CompletionStage<Response> search(Request request) {
    JsonNode body = ReadCall.body(request);
    // `false` is as good as leaving it out.
    boolean isForMe = Boolean.TRUE.equals(takeFlag(body, IS_FOR_ME));
    Boolean hasUnknownAssignee = takeFlag(body, HAS_UNKNOWN_ASSIGNEE);
    Search said = SearchReader.read(Entity.TASK, body, ReadCall.wantsWhole(request));
    if (isForMe && request.caller().name() == null) {
      throw Problem.invalid(
          "Expected a signed-in caller for filter.isForMe, but authentication is off: filter by assignee, candidateUser or candidateGroup");
    }
    Search search =
        isForMe ? said.with(Condition.all(inbox.isFor(request.caller()), said.condition())) : said;
    if (hasUnknownAssignee == null) return page(request, search);
    return inbox
        .withUnknownAssignee(request.tenants(), hasUnknownAssignee)
        .thenCompose(its -> page(request, search.with(Condition.all(its, search.condition()))));
  }

  private CompletionStage<Response> page(Request request, Search search) {
    return queries
        .search(request.tenants(), search)
        .thenCompose(
            hits ->
                items(request, hits.hits(), false, inbox::hasUnknownAssignee)
                    .thenApply(items -> PageWriter.response(items, search, hits)));
  }

  /// Removes a property of the filter that is no field of tasks. Returns `null` if it is not set.
  private static @Nullable Boolean takeFlag(@Nullable JsonNode body, String name) {
    if (body == null || !(body.get("filter") instanceof ObjectNode filter)) return null;
    JsonNode said = filter.remove(name);
    if (said == null || said.isNull()) return null;
    return ValueReader.flag(said, "filter." + name);
  }

  private CompletionStage<Response> get(Request request) {
    String proposed = request.query("proposedAssignee");
    return queries
        .one(request.tenants(), Entity.TASK, request.key("key"))
        .thenCompose(
            task -> {
              boolean isUnknown =
                  proposed == null
                      ? inbox.hasUnknownAssignee(task)
                      : inbox.isUnknownAssignee(request.caller(), task, proposed);
              return items(request, List.of(task), true, _ -> isUnknown)
                  .thenApply(items -> Response.json(PageWriter.item(items, task)));
            });
  }

  private CompletionStage<ItemWriter> items(
      Request request, List<Hit> tasks, boolean withDetails, Predicate<Hit> hasUnknownAssignee) {
    return inbox
        .suspendedAmong(request.tenants(), tasks)
        .thenApply(suspended -> writer(request, suspended, withDetails, hasUnknownAssignee));
  }

  private ItemWriter writer(
      Request request,
      Set<Long> suspended,
      boolean withDetails,
      Predicate<Hit> hasUnknownAssignee) {
    return ItemWriter.of(Entity.TASK, withDetails)
        .and(
            (task, out) ->
                out.texts(
                        "permittedActions",
                        inbox.permittedActions(request.caller(), task).stream()
                            .map(Inbox.Action::name)
                            .toList())
                    .bool("hasUnknownCandidates", inbox.hasUnknownCandidates(task))
                    .bool(HAS_UNKNOWN_ASSIGNEE, hasUnknownAssignee.test(task))
                    .bool("isSuspended", suspended.contains(task.id())));
  }
}
