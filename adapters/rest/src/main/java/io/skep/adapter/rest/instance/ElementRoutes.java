package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.command.Expectations;
import io.skep.adapter.rest.command.OperationReferences;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.ActivateActivities;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.util.List;

/// Routes for a running element: variables, incidents, ad-hoc activities.
public final class ElementRoutes implements RouteTable.Source {
  private final CommandGateway commands;

  @Inject
  public ElementRoutes(CommandGateway commands) {
    this.commands = commands;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.UPDATE_INSTANCE)
        .put(
            "/v2/element-instances/{elementInstanceKey}/variables",
            CommandCall.done(commands, ElementRoutes::setVariables))
        .post(
            "/v2/element-instances/ad-hoc-activities/{adHocSubProcessInstanceKey}/activation",
            CommandCall.done(commands, ElementRoutes::activate))
        .requiring(Operation.REPAIR_INSTANCE)
        .post(
            "/v2/incidents/{incidentKey}/resolution",
            CommandCall.done(
                commands,
                request ->
                    OperationReferences.of(
                        request.body(),
                        new ResolveIncident(
                            request.key("incidentKey"),
                            request.body().bool("withCurrentInputs", false)))));
  }

  private static Command setVariables(Request request) {
    JsonBody body = request.body();
    if (!body.has("variables")) throw body.missing("variables");
    return OperationReferences.of(
        body,
        new SetVariables(
            request.key("elementInstanceKey"),
            body.object("variables"),
            body.bool("local", false),
            Expectations.ofVariables(request)));
  }

  private static Command activate(Request request) {
    JsonBody body = request.body();
    List<Activity> activities = activities(body, "elements");
    if (activities.isEmpty()) throw body.missing("elements");
    return new ActivateActivities(
        request.key("adHocSubProcessInstanceKey"),
        activities,
        body.bool("cancelRemainingInstances", false));
  }

  /// Elements of an ad-hoc sub-process, each with variables of its own.
  public static List<Activity> activities(JsonBody body, String name) {
    return body.children(name).stream()
        .map(each -> new Activity(each.neededText("elementId"), each.object("variables")))
        .toList();
  }
}
