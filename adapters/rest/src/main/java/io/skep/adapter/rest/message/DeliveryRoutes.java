package io.skep.adapter.rest.message;

import dagger.Lazy;
import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.json.JsonObject;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.DelegateWaits;
import io.skep.port.in.query.MessageDeliveries;
import io.skep.port.in.query.MessageDeliveries.Failed;
import io.skep.port.in.query.MessageDeliveries.Found;
import io.skep.port.in.query.MessageDeliveries.Mode;
import io.skep.port.in.query.MessageDeliveries.Result;
import io.skep.port.in.query.MessageDeliveries.Selection;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Routes that find the receivers of a message or signal, and wait for those that are on their way.
public final class DeliveryRoutes implements RouteTable.Source {
  private static final long DEFAULT_WAIT_MS = 10_000;
  private static final long MAX_WAIT_MS = 60_000;
  private static final int MAX_VARIABLES = 100;

  private final Lazy<MessageDeliveries> deliveries;
  private final Lazy<DelegateWaits> delegates;
  private final CommandGateway commands;

  @Inject
  DeliveryRoutes(
      Lazy<MessageDeliveries> deliveries, Lazy<DelegateWaits> delegates, CommandGateway commands) {
    this.deliveries = deliveries;
    this.delegates = delegates;
    this.commands = commands;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.TRIGGER_PROCESSES)
        .post("/v2/messages/delivery", this::deliver)
        .post("/v2/messages/delivery/dry-run", this::plan)
        .post("/v2/signals/pending-receivers/search", this::awaitSignalReceivers);
  }

  private void deliver(Request request, Client client) {
    Selection selection = selection(request);
    long waitMs = waitMs(request, DEFAULT_WAIT_MS);
    JsonObject variables = request.body().object("variables");
    admit(request);
    answer(
        request,
        client,
        deliveries
            .get()
            .deliver(
                request.tenants(),
                selection,
                waitMs,
                variables,
                command -> CommandCall.inCallersName(command, request, commands)));
  }

  private void plan(Request request, Client client) {
    Selection selection = selection(request);
    long waitMs = waitMs(request, 0);
    admit(request);
    answer(request, client, deliveries.get().plan(request.tenants(), selection, waitMs));
  }

  private void awaitSignalReceivers(Request request, Client client) {
    JsonBody body = request.body();
    String name = body.neededText("signalName");
    String tenantId = Tenants.of(request);
    List<Long> among = body.keys("processInstanceKeys");
    long waitMs = waitMs(request, 0);
    admit(request);
    client.answerLater(
        delegates
            .get()
            .beforeSignal(request.tenants(), tenantId, name, among, waitMs)
            .thenApply(
                keys ->
                    Response.json(
                        new JsonWriter()
                            .open()
                            .texts(
                                "processInstanceKeys", keys.stream().map(String::valueOf).toList())
                            .close())),
        ReadCall::problem);
  }

  private static void admit(Request request) {
    request.body().refuseRest();
    request.rate().count();
  }

  private static long waitMs(Request request, long otherwise) {
    long ms = request.body().number("requestTimeout", otherwise);
    if (ms >= 0 && ms <= MAX_WAIT_MS) return ms;
    throw request.body().unreadable("requestTimeout", "0 to %d ms".formatted(MAX_WAIT_MS));
  }

  private static Selection selection(Request request) {
    JsonBody body = request.body();
    JsonBody filter = body.child("filter");
    String businessId = filter.text("businessId", "");
    if (filter.has("businessId") && businessId.isEmpty())
      throw filter.unreadable("businessId", "a value. Without one, it would select all instances");
    String mode = body.text("mode", Mode.ONE.name());
    if (!mode.matches("ONE|ALL|START")) throw body.unreadable("mode", "ONE, ALL or START");
    if (body.number("expectedCount", 0) < 0) throw body.unreadable("expectedCount", "0 or more");
    var selection =
        new Selection(
            body.neededText("name"),
            Tenants.of(request),
            filter.has("processInstanceKey") ? filter.key("processInstanceKey", 0) : null,
            businessId,
            filter.object("variables"),
            filter.object("localVariables"),
            Mode.valueOf(mode),
            body.has("expectedCount") ? body.number("expectedCount", 0) : null);
    int compared = selection.variables().size() + selection.localVariables().size();
    if (compared > MAX_VARIABLES)
      throw Problem.invalid(
          "Expected to compare at most %d variables, but there are more".formatted(MAX_VARIABLES));
    if (selection.mode() == Mode.START && (compared > 0 || selection.processInstanceKey() != null))
      throw Problem.invalid(
          "Expected no filter but businessId in the mode START, which selects no instance");
    return selection;
  }

  private static void answer(Request request, Client client, CompletionStage<Result> result) {
    client.answerLater(
        result.thenApply(
            each ->
                switch (each) {
                  case Found found -> response(found);
                  case Failed failed -> throw Problems.ofFailure(failed.reply());
                }),
        failure -> ReadCall.reported(request, failure));
  }

  private static Response response(Found found) {
    var out = new JsonWriter().open().openArray("messages");
    for (MessageDeliveries.Message message : found.messages()) {
      out.open()
          .text("correlationKey", message.correlationKey())
          .textOrNull("businessId", message.businessId())
          .openArray("receivers");
      for (MessageDeliveries.Receiver receiver : message.receivers())
        out.open()
            .key("processInstanceKey", receiver.processInstanceKey())
            .key("elementInstanceKey", receiver.elementInstanceKey())
            .close();
      out.closeArray().close();
    }
    out.closeArray();
    if (found.canSkipStartEvents()) out.bool("canSkipStartEvents", true);
    MessageDeliveries.Start start = found.start();
    if (start == null) out.nothing("start");
    else
      out.open("start")
          .keyOrNull("processInstanceKey", start.processInstanceKey())
          .text("processDefinitionId", start.processId())
          .number("processDefinitionVersion", start.version())
          .key("processDefinitionKey", start.definitionKey())
          .close();
    out.openArray("pendingInstances");
    for (MessageDeliveries.Pending instance : found.pending())
      out.open()
          .key("processInstanceKey", instance.processInstanceKey())
          .textOrNull("businessId", instance.businessId())
          .bool("isBusy", instance.isBusy())
          .close();
    return Response.json(out.closeArray().close());
  }
}
