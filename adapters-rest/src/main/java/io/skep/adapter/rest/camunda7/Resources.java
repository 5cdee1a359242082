package io.skep.adapter.rest.camunda7;

import io.skep.adapter.rest.RestSettings;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.policy.access.PollGuard;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.JobActivation;
import io.skep.port.in.query.CommandTargets;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Worklist;
import jakarta.inject.Inject;

/// Creates the resources of the API from the gateway's ports.
final class Resources {
  private final RestSettings settings;
  private final Access access;
  private final CommandGateway commands;
  private final JobActivation activation;
  private final Queries queries;
  private final CommandTargets targets;
  private final Worklist worklist;
  private final Inbox inbox;

  @Inject
  Resources(
      RestSettings settings,
      Access access,
      CommandGateway commands,
      JobActivation activation,
      Queries queries,
      CommandTargets targets,
      Worklist worklist,
      Inbox inbox) {
    this.settings = settings;
    this.access = access;
    this.commands = commands;
    this.activation = activation;
    this.queries = queries;
    this.targets = targets;
    this.worklist = worklist;
    this.inbox = inbox;
  }

  /// @param table has the routes of `/v2`
  void addTo(Endpoints endpoints, RouteTable table) {
    var v2 = new V2Calls(table);
    new FetchAndLock(activation, commands, targets, new PollGuard(access), settings.maxJobBytes())
        .addTo(endpoints);
    new ExternalTasks(v2, targets, commands).addTo(endpoints);
    new ProcessInstances(v2, queries).addTo(endpoints);
    new Messages(v2, targets).addTo(endpoints);
    new UserTasks(v2, queries, targets, worklist, inbox).addTo(endpoints);
    endpoints.refuseOthers();
  }
}
