package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.limit.DeploymentLimits;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.InstanceReplays;
import io.skep.port.in.query.InstanceReplays.Answer;
import io.skep.port.in.query.InstanceReplays.Awaited;
import io.skep.port.in.query.InstanceReplays.Change;
import io.skep.port.in.query.InstanceReplays.Difference;
import io.skep.port.in.query.InstanceReplays.DistinctDifference;
import io.skep.port.in.query.InstanceReplays.Example;
import io.skep.port.in.query.InstanceReplays.Group;
import io.skep.port.in.query.InstanceReplays.InputKind;
import io.skep.port.in.query.InstanceReplays.Result;
import io.skep.port.in.query.InstanceReplays.UnrecordedInput;
import io.skep.port.in.query.InstanceReplays.UnusedModel;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// The route that runs ended process instances against changed models.
public final class ReplayRoutes implements RouteTable.Source {
  private final InstanceReplays replays;

  @Inject
  ReplayRoutes(InstanceReplays replays) {
    this.replays = replays;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.REPLAY_INSTANCES)
        .post("/v2/process-instances/replay", ReadCall.of(this::replay));
  }

  private CompletionStage<Response> replay(Request request) {
    return replays.replay(request.tenants(), read(request.body())).thenApply(ReplayRoutes::write);
  }

  /// Reads `files`: one or more, within the limits of a deployment.
  public static List<Resource> files(JsonBody body) {
    List<Resource> files = body.children("files").stream().map(ReplayRoutes::file).toList();
    if (files.isEmpty()) throw body.missing("files");
    DeploymentLimits.check(files, Runtime.getRuntime().maxMemory());
    return files;
  }

  private static InstanceReplays.Request read(JsonBody body) {
    List<Resource> files = files(body);
    int version = body.smallNumber("processDefinitionVersion", 0);
    if (body.has("processDefinitionVersion") && version < 1)
      throw body.unreadable("processDefinitionVersion", "a number of 1 or more");
    int limit = body.smallNumber("limit", InstanceReplays.MAX_PAGE);
    if (limit < 1 || limit > InstanceReplays.MAX_PAGE)
      throw body.unreadable("limit", "a number from 1 to " + InstanceReplays.MAX_PAGE);
    var request =
        new InstanceReplays.Request(
            files,
            body.object("workers"),
            body.object("mocks"),
            answers(body),
            body.text("processDefinitionId"),
            version,
            body.text("tenantId"),
            body.time("endedFrom", 0),
            body.time("endedBefore", Long.MAX_VALUE),
            keys(body),
            accepted(body),
            limit,
            body.text("after"));
    body.refuseRest();
    return request;
  }

  private static Resource file(JsonBody file) {
    String name = file.neededText("name");
    try {
      return new Resource(name, Base64.getDecoder().decode(file.neededText("content")));
    } catch (IllegalArgumentException _) {
      throw file.unreadable("content", "the file's bytes in Base64");
    }
  }

  private static List<Answer> answers(JsonBody body) {
    List<Answer> answers = body.children("answers").stream().map(ReplayRoutes::answer).toList();
    if (answers.size() > InstanceReplays.MAX_ANSWERS)
      throw body.unreadable(
          "answers", "a list of at most %d answers".formatted(InstanceReplays.MAX_ANSWERS));
    if (answers.stream().map(Answer::input).distinct().count() < answers.size())
      throw body.unreadable("answers", "a list with one answer for each element and kind");
    return answers;
  }

  private static Answer answer(JsonBody body) {
    String name = body.neededText("kind");
    InputKind kind =
        Arrays.stream(InputKind.values())
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(
                () -> body.unreadable("kind", "one of " + Arrays.toString(InputKind.values())));
    String errorCode = body.text("errorCode");
    if (errorCode != null && (kind != InputKind.JOB || errorCode.isBlank()))
      throw body.unreadable("errorCode", "the code of a BPMN error, and only for the kind JOB");
    var input =
        new Awaited(body.neededText("processDefinitionId"), body.neededText("elementId"), kind);
    var answer = new Answer(input, body.object("variables"), errorCode);
    body.refuseRest();
    return answer;
  }

  private static List<Long> keys(JsonBody body) {
    List<String> keys = body.texts("processInstanceKeys");
    try {
      if (keys.size() <= InstanceReplays.MAX_PAGE) return keys.stream().map(Long::valueOf).toList();
    } catch (NumberFormatException _) {
      throw body.unreadable("processInstanceKeys", "a list of keys");
    }
    throw body.unreadable(
        "processInstanceKeys", "a list of at most %d keys".formatted(InstanceReplays.MAX_PAGE));
  }

  private static List<String> accepted(JsonBody body) {
    List<String> ids = body.texts("accept");
    int max = InstanceReplays.MAX_ACCEPTED;
    if (ids.size() > max || ids.stream().anyMatch(id -> id.isBlank() || id.length() > max))
      throw body.unreadable(
          "accept", "a list of at most %1$d IDs with 1 to %1$d characters".formatted(max));
    return ids;
  }

  private static Response write(Result result) {
    var out = new JsonWriter().open().text("processDefinitionId", result.processId());
    out.openArray("groups");
    for (Group group : result.groups()) write(group, out.open());
    out.closeArray().openArray("differences");
    for (DistinctDifference each : result.differences())
      write(each.group(), out.open().text("id", each.id()).bool("isAccepted", each.isAccepted()));
    out.closeArray().openArray("changes");
    for (Change change : result.changes())
      out.open()
          .text("kind", change.kind().name())
          .text("type", change.type().name())
          .text("modelId", change.modelId())
          .text("id", change.id())
          .textOrNull("name", change.name().isEmpty() ? null : change.name())
          .number("count", change.count())
          .close();
    out.closeArray().openArray("unrecordedInputs");
    for (UnrecordedInput each : result.unrecordedInputs())
      out.open()
          .text("processDefinitionId", each.input().processId())
          .text("elementId", each.input().elementId())
          .text("kind", each.input().kind().name())
          .text("name", each.name())
          .text("source", each.source().name())
          .number("count", each.count())
          .close();
    write(result.unusedModels(), out.closeArray());
    out.texts("unusedAcceptances", result.unusedAcceptances());
    return Response.json(out.textOrNull("endCursor", result.endCursor()).close());
  }

  private static void write(List<UnusedModel> models, JsonWriter out) {
    out.openArray("unusedModels");
    for (UnusedModel model : models)
      out.open()
          .text("fileName", model.fileName())
          .text("id", model.id())
          .textOrNull("similarId", model.similarId())
          .bool("isAccepted", model.isAccepted())
          .close();
    out.closeArray();
  }

  /// Writes the rest of an open object.
  private static void write(Group group, JsonWriter out) {
    Difference difference = group.difference();
    out.text("outcome", difference.outcome().name())
        .textOrNull(
            "obstacle", difference.obstacle() == null ? null : difference.obstacle().name());
    write(difference.unusedModels(), out);
    out.text("description", difference.description())
        .number("count", group.count())
        .text("processDefinitionId", difference.processId())
        .keyOrNull("processDefinitionKey", group.paths().processDefinitionKey())
        .textOrNull("elementId", difference.elementId())
        .textOrNull("recordedNextId", difference.recordedNextId())
        .textOrNull("replayedNextId", difference.replayedNextId())
        .textOrNull("stoppedAtId", difference.stoppedAtId())
        .textOrNull("variableName", difference.variableName())
        .texts("recordedPath", group.paths().recorded())
        .texts("replayedPath", group.paths().replayed())
        .openArray("examples");
    for (Example example : group.examples())
      out.open()
          .key("processInstanceKey", example.processInstanceKey())
          .textOrNull("detail", example.detail())
          .close();
    out.closeArray().close();
  }
}
