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
import org.jspecify.annotations.Nullable;

/// Routes that find tasks of both implementations, with what depends on who asks.
public final class TaskSearchRoutes implements RouteTable.Source {
  private static final String IS_FOR_ME = "isForMe";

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
    boolean isForMe = takeIsForMe(body);
    Search said = SearchReader.read(Entity.TASK, body, ReadCall.wantsWhole(request));
    if (isForMe && request.caller().name() == null) {
      throw Problem.invalid(
          "Expected a signed-in caller for filter.isForMe, but authentication is off: filter by assignee, candidateUser or candidateGroup");
    }
    Search search =
        isForMe ? said.with(Condition.all(inbox.isFor(request.caller()), said.condition())) : said;
    return queries
        .search(request.tenants(), search)
        .thenCompose(
            hits ->
                items(request, hits.hits(), false)
                    .thenApply(items -> PageWriter.response(items, search, hits)));
  }

  /// Removes the property, which is no field of tasks. `false` is as good as leaving it out.
  private static boolean takeIsForMe(@Nullable JsonNode body) {
    if (body == null || !(body.get("filter") instanceof ObjectNode filter)) return false;
    JsonNode said = filter.remove(IS_FOR_ME);
    return said != null && !said.isNull() && ValueReader.flag(said, "filter." + IS_FOR_ME);
  }

  private CompletionStage<Response> get(Request request) {
    return queries
        .one(request.tenants(), Entity.TASK, request.key("key"))
        .thenCompose(
            task ->
                items(request, List.of(task), true)
                    .thenApply(items -> Response.json(PageWriter.item(items, task))));
  }

  private CompletionStage<ItemWriter> items(Request request, List<Hit> tasks, boolean withDetails) {
    return inbox
        .suspendedAmong(request.tenants(), tasks)
        .thenApply(suspended -> writer(request, suspended, withDetails));
  }

  private ItemWriter writer(Request request, Set<Long> suspended, boolean withDetails) {
    return ItemWriter.of(Entity.TASK, withDetails)
        .and(
            (task, out) ->
                out.texts(
                        "permittedActions",
                        inbox.permittedActions(request.caller(), task).stream()
                            .map(Inbox.Action::name)
                            .toList())
                    .bool("hasUnknownCandidates", inbox.hasUnknownCandidates(task))
                    .bool("isSuspended", suspended.contains(task.id())));
  }
}
