package io.skep.adapter.rest.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.process.queue.Pause;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.protocol.ProcessFigures;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.ProcessUsages;
import jakarta.inject.Inject;
import java.util.List;

/// Routes that show what each process takes of the cluster, and that pause a whole process.
public final class ProcessUsageRoutes implements RouteTable.Source {
  private static final String PAUSE = "/v2/processes/{processDefinitionId}/pause";

  private final CommandGateway commands;
  private final ProcessUsages usages;

  @Inject
  ProcessUsageRoutes(CommandGateway commands, ProcessUsages usages) {
    this.commands = commands;
    this.usages = usages;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.SEARCH_INSTANCES)
        .get(
            "/v2/process-usage",
            ReadCall.of(
                request ->
                    usages
                        .report(request.tenants())
                        .thenApply(report -> json(report, showsBytes(request.tenants())))))
        .requiring(Operation.SUSPEND_INSTANCE)
        .put(PAUSE, CommandCall.done(commands, request -> pause(request, true)))
        .delete(PAUSE, CommandCall.done(commands, request -> pause(request, false)));
  }

  private static Command pause(Request request, boolean isPaused) {
    return new SetProcessPaused(
        new ProcessName(Tenants.inQuery(request), request.parameter("processDefinitionId")),
        isPaused);
  }

  /// The bytes would reveal the size of masked values. For a caller with `REVEAL`, each refresh of
  /// the console would need an audit entry.
  private static boolean showsBytes(TenantScope scope) {
    return scope.masked().isEmpty() && scope.guard().personal().isEmpty();
  }

  private static Response json(ProcessUsages.Report report, boolean showsBytes) {
    var out = new JsonWriter().open().openArray("items");
    for (ProcessUsages.Item item : report.items()) write(item, showsBytes, out);
    out.closeArray();
    write("missingPartitions", report.missingPartitions(), out);
    write("safeModePartitions", report.safeModePartitions(), out);
    return Response.json(out.bool("isTruncated", report.isTruncated()).close());
  }

  private static void write(ProcessUsages.Item item, boolean showsBytes, JsonWriter out) {
    ProcessFigures figures = item.figures();
    out.open()
        .text("processDefinitionId", figures.process().bpmnProcessId())
        .text("tenantId", figures.process().tenantId())
        .number("timePercent", figures.timePercent())
        .number("timeMs", figures.nanos() / 1_000_000)
        .number("instances", figures.instances())
        .number("activeElements", figures.elements());
    if (showsBytes) out.number("variableBytes", figures.variableBytes());
    else out.nothing("variableBytes");
    write("heldOnPartitions", item.heldOn(), out);
    Pause pause = item.pause();
    if (pause == null) out.nothing("pausedSince");
    else out.time("pausedSince", pause.sinceMs());
    out.close();
  }

  private static void write(String name, List<Integer> partitionIds, JsonWriter out) {
    out.openArray(name);
    for (int id : partitionIds) out.jsonItem(Integer.toString(id).getBytes(UTF_8));
    out.closeArray();
  }
}
