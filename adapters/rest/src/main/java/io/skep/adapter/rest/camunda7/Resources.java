package io.skep.adapter.rest.camunda7;

import io.skep.adapter.rest.http.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.policy.access.PollGuard;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.JobActivation;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.DelegateWaits;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.JobSelection;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Worklist;
import jakarta.inject.Inject;

/// Creates the resources of the API from the gateway's ports.
final class Resources {
  /// The release of Camunda 7 whose API this is a part of.
  private static final String API_VERSION = "7.24.0";

  private final RestSettings settings;
  private final Access access;
  private final CommandGateway commands;
  private final JobActivation activation;
  private final Queries queries;
  private final CommandTargets targets;
  private final Worklist worklist;
  private final Inbox inbox;
  private final JobSelection selection;
  private final DelegateWaits delegates;

  @Inject
  Resources(
      RestSettings settings,
      Access access,
      CommandGateway commands,
      JobActivation activation,
      Queries queries,
      CommandTargets targets,
      Worklist worklist,
      Inbox inbox,
      JobSelection selection,
      DelegateWaits delegates) {
    this.settings = settings;
    this.access = access;
    this.commands = commands;
    this.activation = activation;
    this.queries = queries;
    this.targets = targets;
    this.worklist = worklist;
    this.inbox = inbox;
    this.selection = selection;
    this.delegates = delegates;
  }

  /// @param table has the routes of `/v2`
  void addTo(Endpoints endpoints, RouteTable table) {
    var v2 = new V2Calls(table);
    var waitStates = new NextWaitStates(delegates);
    var fetch =
        new FetchAndLock(
            activation,
            selection,
            commands,
            targets,
            new PollGuard(access),
            settings.maxJobBytes());
    fetch.addTo(endpoints);
    new ExternalTasks(v2, targets, commands, fetch).addTo(endpoints);
    new Jobs(v2, queries, targets, waitStates).addTo(endpoints);
    new ProcessDefinitions(queries).addTo(endpoints);
    new Deployments(v2, queries).addTo(endpoints);
    new ProcessInstances(v2, queries, targets, waitStates).addTo(endpoints);
    new Messages(v2, new ReplacedTypes(targets), waitStates).addTo(endpoints);
    new UserTasks(v2, queries, targets, worklist, inbox, waitStates).addTo(endpoints);
    endpoints.add(
        Operation.IDENTIFIED,
        "GET /version",
        _ -> Response.json(new JsonWriter().open().text("version", API_VERSION).close()));
    endpoints.add(
        Operation.IDENTIFIED,
        "GET /engine",
        _ ->
            Response.json(
                new JsonWriter().openArray().open().text("name", "default").close().closeArray()));
    endpoints.refuseOthers();
  }
}
