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
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.http.IsoTime;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.directory.UserNames;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.Queries;
import io.skep.port.in.task.Postponements;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Routes that find tasks of both implementations, with what depends on who asks.
public final class TaskSearchRoutes implements RouteTable.Source {
  private static final String IS_FOR_ME = "isForMe";
  private static final String HAS_UNKNOWN_ASSIGNEE = "hasUnknownAssignee";
  private static final String IS_POSTPONED = "isPostponed";

  private final Queries queries;
  private final Inbox inbox;
  private final Postponements postponements;
  private final UserNames userNames;

  @Inject
  public TaskSearchRoutes(
      Queries queries, Inbox inbox, Postponements postponements, UserNames userNames) {
    this.postponements = postponements;
    this.userNames = userNames;
    this.queries = queries;
    this.inbox = inbox;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.SEARCH_TASKS)
        .post("/v2/tasks/search", ReadCall.of(this::search))
        .requiring(Operation.READ_TASK)
        .get("/v2/tasks/{key}", ReadCall.of(this::get))
        .requiring(Operation.UPDATE_TASK)
        .get("/v2/task-assignees", ReadCall.of(this::assignees));
  }

  private CompletionStage<Response> search(Request request) {
    JsonNode body = ReadCall.body(request);
    // `false` is as good as leaving it out.
    boolean isForMe = Boolean.TRUE.equals(takeFlag(body, IS_FOR_ME));
    Boolean hasUnknownAssignee = takeFlag(body, HAS_UNKNOWN_ASSIGNEE);
    Boolean isPostponed = takeFlag(body, IS_POSTPONED);
    Boolean hasPostponement = takeFlag(body, "hasPostponement");
    Search said = SearchReader.read(Entity.TASK, body, ReadCall.wantsWhole(request));
    if (isForMe && request.caller().name() == null) {
      throw Problem.invalid(
          "Expected a signed-in caller for filter.isForMe, but authentication is off: filter by assignee, candidateUser or candidateGroup");
    }
    Search search = isForMe ? and(said, inbox.isFor(request.caller())) : said;
    CompletionStage<Search> narrowed = CompletableFuture.completedStage(search);
    if (hasUnknownAssignee != null)
      narrowed =
          narrowed.thenCombine(
              inbox.withUnknownAssignee(request.tenants(), hasUnknownAssignee),
              TaskSearchRoutes::and);
    if (isPostponed != null)
      narrowed =
          narrowed.thenCombine(
              postponements.delayed(request.caller().name(), isPostponed), TaskSearchRoutes::and);
    if (hasPostponement != null)
      narrowed =
          narrowed.thenCombine(
              postponements.postponed(request.caller().name(), hasPostponement),
              TaskSearchRoutes::and);
    return narrowed.thenCompose(all -> page(request, all));
  }

  private static Search and(Search search, Condition condition) {
    return search.with(Condition.all(condition, search.condition()));
  }

  private CompletionStage<Response> assignees(Request request) {
    request.refuseQueryExcept("text");
    String text = Objects.requireNonNullElse(request.query("text"), "").strip();
    UserNames.Found found = userNames.find(request.caller(), request.tenants(), text);
    var out = new JsonWriter().open().openArray("items");
    for (UserNames.Named user : found.users())
      out.open().text("username", user.username()).textOrNull("name", user.name()).close();
    return CompletableFuture.completedStage(
        Response.json(out.closeArray().bool("hasMore", found.hasMore()).close()));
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
    Map<String, String> names =
        userNames.of(
            request.caller(),
            request.tenants(),
            tasks.stream().flatMap(TaskSearchRoutes::usersOf).toList());
    return inbox
        .suspendedAmong(request.tenants(), tasks)
        .thenCombine(
            postponements.delaysAmong(request.caller().name(), tasks),
            (suspended, delays) ->
                ItemWriter.of(Entity.TASK, withDetails)
                    .and(
                        (task, out) -> {
                          Postponements.Delay delay = delays.get(task.id());
                          Long untilMs = delay == null ? null : delay.untilMs();
                          out.texts("permittedActions", permittedActions(request, task))
                              .bool("hasUnknownCandidates", inbox.hasUnknownCandidates(task))
                              .bool(HAS_UNKNOWN_ASSIGNEE, hasUnknownAssignee.test(task))
                              .bool("isSuspended", suspended.contains(task.id()))
                              .bool(IS_POSTPONED, delay != null)
                              .text("postponedUntil", untilMs == null ? null : IsoTime.of(untilMs))
                              .open("userNames");
                          usersOf(task)
                              .filter(names::containsKey)
                              .forEach(user -> out.text(user, names.get(user)));
                          out.close();
                        }));
  }

  private List<String> permittedActions(Request request, Hit task) {
    return inbox.permittedActions(request.caller(), task).stream().map(Inbox.Action::name).toList();
  }

  private static Stream<String> usersOf(Hit task) {
    List<String> candidates =
        Objects.requireNonNullElse(TaskFields.CANDIDATE_USERS.of(task), List.of());
    return Stream.concat(
            Stream.of(TaskFields.ASSIGNEE, TaskFields.COMPLETED_BY)
                .map(field -> field.of(task))
                .filter(Objects::nonNull),
            candidates.stream())
        .distinct();
  }
}
