package io.skep.adapter.rest.message;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.OneCommandHandler;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Answer.MessageTaken;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.ImportMessage;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.util.function.Function;

/// Routes for messages and signals.
public final class MessageRoutes implements RouteTable.Source {
  private final CommandGateway commands;

  @Inject
  public MessageRoutes(CommandGateway commands) {
    this.commands = commands;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.PUBLISH_MESSAGE)
        .post("/v2/messages/publication", call(MessageRoutes::publish, "messageKey"))
        .post("/v2/messages/import", call(MessageRoutes::keep, "messageKey"))
        .requiring(Operation.TRIGGER_PROCESSES)
        .post(
            "/v2/messages/correlation",
            CommandCall.of(
                commands, MessageRoutes::correlate, MessageTaken.class, MessageRoutes::taken))
        .post("/v2/signals/broadcast", call(MessageRoutes::broadcast, "signalKey"));
  }

  /// @param keyName what the answer calls the key
  private OneCommandHandler call(Function<Request, Command> read, String keyName) {
    return (request, client) ->
        CommandCall.of(commands, read, Done.class, done -> taken(request, keyName, done))
            .handle(request, client);
  }

  private static Command publish(Request request) {
    JsonBody body = request.body();
    return new PublishMessage(
        body.neededText("name"),
        body.text("correlationKey", ""),
        body.number("timeToLive", 0),
        body.text("messageId", ""),
        body.object("variables"),
        Tenants.of(request),
        body.text("businessId", ""));
  }

  private static Command keep(Request request) {
    JsonBody body = request.body();
    if (!body.has("deadline")) throw body.missing("deadline");
    return new ImportMessage(
        body.neededText("name"),
        body.text("correlationKey", ""),
        body.time("deadline", 0),
        body.text("messageId", ""),
        body.object("variables"),
        Tenants.of(request),
        body.text("businessId", ""),
        body.texts("processDefinitionIds"));
  }

  private static Command correlate(Request request) {
    JsonBody body = request.body();
    return new CorrelateAtOnce(
        body.neededText("name"),
        body.text("correlationKey", ""),
        body.object("variables"),
        Tenants.of(request),
        body.text("businessId", ""),
        body.bool("skipStartEvents", false));
  }

  private static Response taken(MessageTaken answer) {
    return Response.json(
        new JsonWriter()
            .open()
            .text("tenantId", answer.tenantId())
            .key("messageKey", answer.messageKey())
            .key("processInstanceKey", answer.processInstanceKey())
            .close());
  }

  private static Command broadcast(Request request) {
    JsonBody body = request.body();
    return new BroadcastSignal(
        body.neededText("signalName"), body.object("variables"), Tenants.of(request));
  }

  private static Response taken(Request request, String keyName, Done done) {
    return Response.json(
        new JsonWriter()
            .open()
            .text("tenantId", Tenants.of(request))
            .key(keyName, done.key())
            .close());
  }
}
