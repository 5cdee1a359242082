package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.ActingUser;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddIncidentNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddInstanceNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddTaskNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.DeleteInstanceNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.DeleteTaskNote;
import io.skep.domain.limit.Limit;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.InstanceNotes;
import io.skep.port.in.access.Operation;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.concurrent.CompletionStage;

/// Routes that add and delete the notes of process instances, incidents and tasks.
public final class NoteRoutes implements RouteTable.Source {
  /// The property of a cancellation that becomes a note.
  public static final String REASON = "reason";

  private static final String OF_INSTANCE = "/v2/process-instances/{key}/notes";
  private static final String OF_TASK = "/v2/tasks/{key}/notes";

  private final CommandGateway commands;
  private final InstanceNotes notes;

  @Inject
  NoteRoutes(CommandGateway commands, InstanceNotes notes) {
    this.commands = commands;
    this.notes = notes;
  }

  private interface Addition {
    Command of(long key, String text, String author);
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.REPAIR_INSTANCE)
        .post(OF_INSTANCE, ReadCall.of(this::addToInstance))
        .post("/v2/incidents/{key}/notes", adding(AddIncidentNote::new))
        .delete(OF_INSTANCE + "/{noteKey}", ReadCall.of(this::deleteFromInstance))
        .requiring(Operation.COMPLETE_TASK)
        .post(OF_TASK, adding(AddTaskNote::new))
        .delete(
            OF_TASK + "/{noteKey}",
            CommandCall.done(
                commands,
                request -> new DeleteTaskNote(request.key("key"), request.key("noteKey"))));
  }

  private CompletionStage<Response> addToInstance(Request request) {
    var command = new AddInstanceNote(request.key("key"), text(request), author(request));
    admit(command, request);
    return notes
        .add(command, request.tenants(), each -> CommandCall.inCallersName(each, request, commands))
        .thenApply(reply -> added(doneIn(reply, command)));
  }

  private CompletionStage<Response> deleteFromInstance(Request request) {
    var command = new DeleteInstanceNote(request.key("key"), request.key("noteKey"));
    admit(command, request);
    return notes
        .delete(
            command, request.tenants(), each -> CommandCall.inCallersName(each, request, commands))
        .thenApply(reply -> doneIn(reply, command))
        .thenApply(_ -> Response.done());
  }

  private static void admit(Command command, Request request) {
    request.body().refuseRest();
    request.rate().count(command);
  }

  private static Done doneIn(Reply reply, Command command) {
    return switch (reply) {
      case Reply.Answered(Rejection rejection) -> throw Problems.of(rejection, command);
      case Reply.Answered(var answer) -> (Done) answer;
      case Reply.Refused refused -> throw Problems.of(refused);
    };
  }

  private static Response added(Done done) {
    return Response.json(new JsonWriter().open().key("noteKey", done.key()).close());
  }

  private static String text(Request request) {
    return limited(request.body().neededText("text"));
  }

  private Handler adding(Addition addition) {
    return CommandCall.of(
        commands,
        request -> addition.of(request.key("key"), text(request), author(request)),
        Done.class,
        NoteRoutes::added);
  }

  private static String author(Request request) {
    String name = ActingUser.of(request, "author");
    return name == null ? "" : name;
  }

  /// Reads the reason of a cancellation. It is empty if the body has none, or a blank one.
  ///
  /// @throws io.skep.domain.limit.LimitExceededException if it is too long
  public static String reason(JsonBody body) {
    String reason = body.text(REASON, "");
    return reason.isBlank() ? "" : limited(reason);
  }

  private static String limited(String text) {
    Limit.NOTE_TEXT.check(text.codePointCount(0, text.length()));
    return text;
  }
}
