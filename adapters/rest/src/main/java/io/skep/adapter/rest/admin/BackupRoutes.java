package io.skep.adapter.rest.admin;

import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.domain.engine.kernel.audit.AuditAction;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.backup.Backups.BackupReport;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/// Routes that take, show and delete backups.
public final class BackupRoutes implements RouteTable.Source {
  private final Backups backups;

  @Inject
  BackupRoutes(Backups backups) {
    this.backups = backups;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.READ_BACKUPS)
        .get(
            "/v2/backups/runtime/state",
            AdminCall.of(_ -> backups.state().thenApply(BackupStateJson::of)));
    add(table, "/v2/backups/runtime", BackupJson.OF_TENANT);
    add(table, "/cluster/v2/backups/runtime", BackupJson.OF_CLUSTER);
  }

  private void add(RouteTable table, String path, BackupJson form) {
    String one = path + "/{backupId}";
    table
        .requiring(Operation.CREATE_BACKUP)
        .post(path, AdminCall.of(request -> take(request, form)))
        .requiring(Operation.READ_BACKUPS)
        .get(path, AdminCall.of(request -> list(request, form)))
        .get(
            one,
            AdminCall.of(request -> backups.find(request.key("backupId")).thenApply(form::one)))
        .requiring(Operation.DELETE_BACKUP)
        .delete(
            one,
            AdminCall.of(
                request ->
                    backups.delete(request.key("backupId")).thenApply(_ -> Response.done())));
  }

  private CompletionStage<Response> take(Request request, BackupJson form) {
    JsonBody body = request.body();
    boolean hasId = body.has("backupId");
    long wanted = body.number("backupId", 0);
    body.refuseRest();
    if (hasId) audit(request, wanted);
    return (hasId ? backups.take(wanted).thenApply(_ -> wanted) : backups.takeNext())
        .thenApply(
            id -> {
              audit(request, id);
              return form.taken(id);
            });
  }

  private static void audit(Request request, long backupId) {
    request.audit(List.of(AuditAction.BACKUP.on(Long.toString(backupId), "")));
  }

  /// The newest first.
  private CompletionStage<Response> list(Request request, BackupJson form) {
    String prefix = Objects.requireNonNullElse(request.query("prefix"), "*");
    if (!prefix.matches("\\d*\\*"))
      throw Problem.invalid(
          "Expected a prefix of digits with * at its end, such as 17*, but it is '%s'"
              .formatted(prefix));
    String digits = prefix.substring(0, prefix.length() - 1);
    Predicate<BackupReport> isWanted = report -> Long.toString(report.id()).startsWith(digits);
    return backups
        .all()
        .thenApply(all -> form.all(all.reversed().stream().filter(isWanted).toList()));
  }
}
