package io.skep.adapter.rest.search;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.access.Grants;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.note.NoteFields;
import io.skep.domain.view.note.NoteType;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.access.Operation;
import io.skep.port.in.directory.UserNames;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Routes that search items or get one by its key, the same for all entities.
public final class SearchRoutes implements RouteTable.Source {

  /// Those that are a part of other answers only.
  private static final Set<Entity> NOT_SEARCHED =
      EnumSet.of(Entity.TASK_ENTRY, Entity.SEQUENCE_FLOW, Entity.EVENT_SUBSCRIPTION);

  /// Those that the API has no look at one for.
  private static final Set<Entity> SEARCHED_ONLY =
      EnumSet.of(
          Entity.JOB,
          Entity.MESSAGE_SUBSCRIPTION,
          Entity.CORRELATED_MESSAGE_SUBSCRIPTION,
          Entity.BATCH_OPERATION_ITEM,
          Entity.CLUSTER_VARIABLE,
          Entity.WAIT_STATE,
          Entity.TIMER,
          Entity.MESSAGE_START,
          Entity.CAUSE,
          Entity.NOTE);

  private final Queries queries;
  private final UserNames userNames;

  @Inject
  SearchRoutes(Queries queries, UserNames userNames) {
    this.queries = queries;
    this.userNames = userNames;
  }

  @Override
  public void addTo(RouteTable table) {
    for (Entity entity : Entity.values()) {
      if (NOT_SEARCHED.contains(entity)) continue;
      // These have TaskSearchRoutes.
      if (entity == Entity.TASK) continue;
      String path = "/v2/" + entity.path();
      Reads reads = readsOf(entity);
      table
          .requiring(reads.search())
          .post(path + "/search", ReadCall.of(request -> search(entity, request)));
      if (!SEARCHED_ONLY.contains(entity))
        table
            .requiring(reads.one())
            .get(path + "/{key}", ReadCall.of(request -> get(entity, request)));
    }
    table
        .requiring(Operation.READ_TASK)
        .post("/v2/user-tasks/{key}/audit-logs/search", ReadCall.of(this::auditLogOfTask))
        .post("/v2/tasks/{key}/notes/search", ReadCall.of(this::notesOfTask));
  }

  private record Reads(Operation search, Operation one) {}

  private static Reads readsOf(Entity entity) {
    return switch (entity) {
      case PROCESS_INSTANCE,
          ELEMENT_INSTANCE,
          VARIABLE,
          VARIABLE_VALUE,
          INCIDENT,
          JOB,
          SEQUENCE_FLOW,
          MESSAGE_SUBSCRIPTION,
          CORRELATED_MESSAGE_SUBSCRIPTION,
          EVENT_SUBSCRIPTION,
          WAIT_STATE,
          TIMER,
          CAUSE,
          NOTE ->
          new Reads(Operation.SEARCH_INSTANCES, Operation.READ_INSTANCE);
      case USER_TASK, TASK, TASK_ENTRY -> new Reads(Operation.SEARCH_TASKS, Operation.READ_TASK);
      case PROCESS_DEFINITION, MESSAGE_START ->
          new Reads(Operation.SEARCH_PROCESSES, Operation.READ_PROCESS);
      case DECISION_INSTANCE ->
          new Reads(Operation.SEARCH_DECISION_INSTANCES, Operation.READ_DECISION_INSTANCE);
      case DECISION_DEFINITION -> new Reads(Operation.SEARCH_DECISIONS, Operation.READ_DECISION);
      case DECISION_REQUIREMENTS ->
          new Reads(Operation.SEARCH_DECISION_REQUIREMENTS, Operation.READ_DECISION_REQUIREMENTS);
      case FORM, RESOURCE, DEPLOYED_FILE ->
          new Reads(Operation.SEARCH_RESOURCES, Operation.READ_RESOURCE);
      case BATCH_OPERATION, BATCH_OPERATION_ITEM ->
          new Reads(Operation.SEARCH_BATCHES, Operation.READ_BATCH);
      case CLUSTER_VARIABLE ->
          new Reads(Operation.SEARCH_CLUSTER_VARIABLES, Operation.READ_CLUSTER_VARIABLE);
      case AUDIT_LOG -> new Reads(Operation.SEARCH_AUDIT_LOG, Operation.READ_AUDIT_LOG);
      case MESSAGE -> new Reads(Operation.SEARCH_MESSAGES, Operation.READ_MESSAGE);
    };
  }

  private CompletionStage<Response> search(Entity entity, Request request) {
    Search asked = SearchReader.read(entity, ReadCall.body(request), ReadCall.wantsWhole(request));
    Search search = asked.with(request.visible(asked.condition(), entity.fields()));
    return queries
        .search(request.tenants(), search)
        .thenApply(
            hits ->
                entity == Entity.NOTE
                    ? notes(request, search, hits)
                    : PageWriter.response(search, hits));
  }

  /// Adds the authors' display names, which a clerk could not look up.
  private Response notes(Request request, Search search, Hits page) {
    List<String> authors =
        page.hits().stream().map(NoteFields.AUTHOR::of).filter(Objects::nonNull).toList();
    Map<String, String> names = userNames.of(request.caller(), request.tenants(), authors);
    ItemWriter items =
        ItemWriter.of(Entity.NOTE, false)
            .and(
                (note, out) -> {
                  String author = NoteFields.AUTHOR.of(note);
                  out.text("authorName", author == null ? null : names.get(author));
                });
    return PageWriter.response(items, search, page);
  }

  /// A caller who may read a task may also read its audit log entries.
  private CompletionStage<Response> auditLogOfTask(Request request) {
    long key = request.key("key");
    Search search =
        SearchReader.read(Entity.AUDIT_LOG, ReadCall.body(request), ReadCall.wantsWhole(request));
    Search its =
        search.with(Condition.all(AuditLogFields.USER_TASK_KEY.equalTo(key), search.condition()));
    return queries
        .one(request.tenants(), Entity.TASK, key)
        .thenCompose(_ -> queries.search(request.tenants().granting(Grants.ALL), its))
        .thenApply(hits -> PageWriter.response(search, hits));
  }

  /// A caller who may read a task may also read the notes of its instance's tasks, but not those of
  /// the instance and its incidents.
  private CompletionStage<Response> notesOfTask(Request request) {
    Search search = SearchReader.read(Entity.NOTE, ReadCall.body(request), false);
    String ofAllTasks = requireNonNullElse(request.query("ofAllTasks"), "false");
    if (!ofAllTasks.matches("true|false"))
      throw Problem.invalid(
          "Expected ofAllTasks to be true or false, but got '%s'".formatted(ofAllTasks));
    return queries
        .one(request.tenants(), Entity.TASK, request.key("key"))
        .thenCompose(
            task -> {
              Condition wanted = notesOf(task, ofAllTasks.equals("true"));
              return queries.search(
                  PermissionBypass.toPartsOf(task, request.tenants()),
                  search.with(Condition.all(wanted, search.condition())));
            })
        .thenApply(hits -> notes(request, search, hits));
  }

  /// A task's own notes are found by its element instance, because a migration can give the task
  /// another key.
  private static Condition notesOf(Hit task, boolean ofAllTasks) {
    return Condition.all(
        NoteFields.PROCESS_INSTANCE_KEY.equalTo(
            requireNonNull(TaskFields.PROCESS_INSTANCE_KEY.of(task))),
        ofAllTasks
            ? Condition.ALWAYS
            : NoteFields.ELEMENT_INSTANCE_KEY.equalTo(
                requireNonNull(TaskFields.ELEMENT_INSTANCE_KEY.of(task))),
        NoteFields.TYPE.equalTo(NoteType.USER_TASK));
  }

  private CompletionStage<Response> get(Entity entity, Request request) {
    boolean isNumber = entity.key().type() == FieldType.KEY;
    Object key = isNumber ? (Object) request.key("key") : request.parameter("key");
    if (entity == Entity.DECISION_INSTANCE && !key.toString().matches("[0-9]+-[0-9]+"))
      throw Problem.invalid(
          "Expected the key of a decision instance, such as 2251799813685249-1, but got '%s'"
              .formatted(key));
    return queries
        .one(request.tenants(), entity, key)
        .thenApply(hit -> Response.json(PageWriter.item(entity, hit)));
  }
}
