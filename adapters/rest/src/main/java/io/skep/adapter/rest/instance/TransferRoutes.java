package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.domain.engine.operation.transfer.Finding;
import io.skep.domain.engine.operation.transfer.ImportId;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.ImportOptions.Suspension;
import io.skep.domain.engine.operation.transfer.NewKey;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Limit;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.Transfers;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/// Routes that export and import running instances.
public final class TransferRoutes implements RouteTable.Source {
  private static final String USUAL_SOURCE = "skep";

  private final Provider<Transfers> transfers;

  @Inject
  TransferRoutes(Provider<Transfers> transfers) {
    this.transfers = transfers;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.EXPORT_INSTANCE)
        .get("/v2/process-instances/{processInstanceKey}/export", ReadCall.of(this::export))
        .requiring(Operation.IMPORT_INSTANCE)
        .post("/v2/process-instances/import", install(false))
        .post("/v2/process-instances/import/dry-run", install(true));
  }

  private CompletionStage<Response> export(Request request) {
    Tenants.requireUnmasked(request, "export an instance");
    String source = Objects.requireNonNullElse(request.query("source"), USUAL_SOURCE);
    if (source.isEmpty() || source.length() > ImportId.MAX_LENGTH)
      throw Problem.invalid(
          "Expected a source of 1 to %d characters, but it has %d"
              .formatted(ImportId.MAX_LENGTH, source.length()));
    long key = request.key("processInstanceKey");
    request.tenants().reveals().read(key);
    request.audit(List.of(AuditAction.EXPORT.on("", "").at(key)));
    return transfers
        .get()
        .export(key, source, request.tenants())
        .thenApply(instance -> Response.json(instance.text()));
  }

  private Handler install(boolean isDryRun) {
    return (request, client) -> {
      JsonBody body = request.body();
      List<JsonObject> instances = instances(body);
      var options = new ImportOptions(suspension(body), body.bool("againIfEnded", false), isDryRun);
      body.refuseRest();
      var imported =
          transfers.get().install(instances, options, request.caller(), request.tenants());
      client.answerLater(
          imported.thenApply(results -> write(instances, results)), IllegalStateException::new);
    };
  }

  private static List<JsonObject> instances(JsonBody body) {
    if (!body.has("instances")) throw body.missing("instances");
    List<byte[]> items = body.items("instances");
    Limit.IMPORTED_INSTANCES.check(items.size());
    var instances = new ArrayList<JsonObject>();
    for (byte[] item : items) {
      if (item[0] != '{')
        throw body.unreadable("instances[%d]".formatted(instances.size()), "an object");
      instances.add(JsonObject.parse(item));
    }
    return instances;
  }

  private static Suspension suspension(JsonBody body) {
    if (!body.has("suspended")) return Suspension.AS_WRITTEN;
    return body.bool("suspended", false) ? Suspension.ALL : Suspension.NONE;
  }

  private static Response write(List<JsonObject> instances, List<InstanceImported> results) {
    JsonWriter out = new JsonWriter().open().openArray("results");
    for (int i = 0; i < results.size(); i++) {
      ImportId id = ImportId.of(instances.get(i));
      InstanceImported result = results.get(i);
      out.open().text("source", id.source()).text("id", id.id());
      out.text("status", result.status().name());
      if (result.processInstanceKey() != 0)
        out.key("processInstanceKey", result.processInstanceKey());
      out.openArray("keys");
      for (NewKey key : result.keys())
        out.open()
            .text("kind", key.kind().name())
            .text("id", key.id())
            .key("key", key.key())
            .close();
      out.closeArray();
      write("workedOut", result.workedOut(), out);
      write("faults", result.faults(), out);
      out.close();
    }
    return Response.json(out.closeArray().close());
  }

  private static void write(String name, List<Finding> findings, JsonWriter out) {
    out.openArray(name);
    for (Finding each : findings)
      out.open().text("path", each.path()).text("message", each.message()).close();
    out.closeArray();
  }
}
