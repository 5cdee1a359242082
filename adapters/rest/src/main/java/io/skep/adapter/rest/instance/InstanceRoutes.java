package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.command.OperationReferences;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.InstanceCompleted;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.instance.InstanceCommand.AssignBusinessId;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.ResultRequest;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.json.JsonObject;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.OutdatedJobs;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.LongFunction;

/// Routes that create a process instance or act on one.
public final class InstanceRoutes implements RouteTable.Source {
  private static final String ONE = "/v2/process-instances/{processInstanceKey}/";
  private static final int LATEST = -1;

  private final CommandGateway commands;
  private final OutdatedJobs outdatedJobs;

  @Inject
  public InstanceRoutes(CommandGateway commands, OutdatedJobs outdatedJobs) {
    this.outdatedJobs = outdatedJobs;
    this.commands = commands;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.CREATE_INSTANCE)
        .post(
            "/v2/process-instances",
            CommandCall.of(
                commands,
                InstanceRoutes::create,
                request -> request.body().number("requestTimeout", 0),
                Answer.class,
                InstanceRoutes::created))
        .requiring(Operation.UPDATE_INSTANCE)
        .post(
            ONE + "business-id-assignment",
            CommandCall.done(commands, InstanceRoutes::assignBusinessId))
        .requiring(Operation.MODIFY_INSTANCE)
        .post(ONE + "modification", CommandCall.done(commands, Modifications::read))
        .post(ONE + "modification/dry-run", DryRuns.of(commands, outdatedJobs, Modifications::read))
        .requiring(Operation.REPAIR_INSTANCE)
        .post(ONE + "migration", CommandCall.done(commands, InstanceRoutes::migrate))
        .post(
            ONE + "migration/dry-run", DryRuns.of(commands, outdatedJobs, InstanceRoutes::migrate))
        .requiring(Operation.CANCEL_INSTANCE)
        .post(ONE + "cancellation", CommandCall.done(commands, InstanceRoutes::cancel));
    add(table, Operation.SUSPEND_INSTANCE, "suspension", SuspendProcessInstance::new);
    add(table, Operation.SUSPEND_INSTANCE, "resumption", ResumeProcessInstance::new);
  }

  /// A call that says nothing but which instance it is about.
  private void add(
      RouteTable table, Operation operation, String call, LongFunction<Command> command) {
    table
        .requiring(operation)
        .post(
            ONE + call,
            CommandCall.done(
                commands,
                request -> OperationReferences.of(request.body(), command.apply(key(request)))));
  }

  static long key(Request request) {
    return request.key("processInstanceKey");
  }

  private static Command create(Request request) {
    JsonBody body = request.body();
    String id = body.text("processDefinitionId", "");
    if (id.isEmpty() == !body.has("processDefinitionKey")) {
      throw Problem.invalid(
          "Expected either a processDefinitionId or a processDefinitionKey, but there is "
              + (id.isEmpty() ? "neither" : "both"));
    }
    List<String> fetched = body.texts("fetchVariables");
    var create =
        new CreateProcessInstance(
            id,
            body.smallNumber("processDefinitionVersion", LATEST),
            body.key("processDefinitionKey", 0),
            body.object("variables"),
            body.bool("awaitCompletion", false) ? new ResultRequest(fetched) : null,
            Tenants.of(request));
    return OperationReferences.of(body, withDetails(withTag(create, body), body));
  }

  private static CreateProcessInstance withTag(CreateProcessInstance create, JsonBody body) {
    String tag = body.text("processDefinitionVersionTag");
    if (tag == null) return create;
    // An unset variable in a script must not start the default version.
    if (tag.isBlank()) throw body.unreadable("processDefinitionVersionTag", "a version tag");
    if (create.bpmnProcessId().isEmpty() || create.version() != LATEST)
      throw Problem.invalid(
          "Expected a processDefinitionVersionTag with only a processDefinitionId, but there is also a key or a version");
    return create.tagged(tag);
  }

  private static Command withDetails(CreateProcessInstance create, JsonBody body) {
    List<String> elementIds =
        body.children("startInstructions").stream()
            .map(instruction -> instruction.neededText("elementId"))
            .toList();
    List<String> tags = body.texts("tags");
    String businessId = body.text("businessId", "");
    List<String> endAfter =
        body.children("runtimeInstructions").stream().map(InstanceRoutes::endAfter).toList();
    boolean isDetailed = !tags.isEmpty() || !businessId.isEmpty() || !endAfter.isEmpty();
    return create.with(
        elementIds, isDetailed ? new InstanceDetails(tags, businessId, endAfter) : null);
  }

  /// After which element the instance is to end.
  private static String endAfter(JsonBody instruction) {
    String type = instruction.text("type", "TERMINATE_PROCESS_INSTANCE");
    if (!type.equals("TERMINATE_PROCESS_INSTANCE"))
      throw instruction.unreadable("type", "TERMINATE_PROCESS_INSTANCE");
    return instruction.neededText("afterElementId");
  }

  private static Response created(Answer answer) {
    return switch (answer) {
      case InstanceCompleted(InstanceCreated instance, JsonObject variables) ->
          created(instance, variables);
      case InstanceCreated instance -> created(instance, JsonObject.empty());
      default -> throw new IllegalStateException("Expected a process instance, but got " + answer);
    };
  }

  private static Response created(InstanceCreated instance, JsonObject variables) {
    return Response.json(
        new JsonWriter()
            .open()
            .text("processDefinitionId", instance.bpmnProcessId())
            .number("processDefinitionVersion", instance.version())
            .text("tenantId", instance.tenantId())
            .json("variables", variables)
            .key("processDefinitionKey", instance.processDefinitionKey())
            .key("processInstanceKey", instance.processInstanceKey())
            .texts("tags", instance.tags())
            .textOrNull("businessId", instance.businessId())
            .close());
  }

  private static Command cancel(Request request) {
    JsonBody body = request.body();
    return OperationReferences.of(
        body, new CancelProcessInstance(key(request), NoteRoutes.reason(body)));
  }

  private static Command assignBusinessId(Request request) {
    JsonBody body = request.body();
    return OperationReferences.of(
        body, new AssignBusinessId(key(request), body.neededText("businessId")));
  }

  private static Command migrate(Request request) {
    JsonBody body = request.body();
    return OperationReferences.of(
        body,
        new MigrateProcessInstance(
            key(request),
            body.neededKey("targetProcessDefinitionKey"),
            mappings(body),
            MigrationJobs.recreatedTypes(body)));
  }

  /// The field `mappingInstructions`.
  static List<Mapping> mappings(JsonBody plan) {
    return plan.children("mappingInstructions").stream()
        .map(
            each ->
                new Mapping(each.neededText("sourceElementId"), each.neededText("targetElementId")))
        .toList();
  }
}
