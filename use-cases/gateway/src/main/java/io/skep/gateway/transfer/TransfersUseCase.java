package io.skep.gateway.transfer;

import io.skep.domain.access.Reach;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.operation.transfer.Export;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.InstanceExport;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.PartitionQuery.ExportInstance;
import io.skep.domain.protocol.QueryResult.InstanceExported;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.Transfers;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Exports and imports running process instances. An export comes from the instance's partition,
/// and is returned only to a caller who may read all of it.
final class TransfersUseCase implements Transfers {
  private final CommandGateway commands;

  @Inject
  TransfersUseCase(CommandGateway commands) {
    this.commands = commands;
  }

  @Override
  public CompletionStage<JsonObject> export(long key, String source, TenantScope scope) {
    return commands
        .ask(new ExportInstance(key, source), 0)
        .thenApply(answered -> visible(answered, key, scope));
  }

  private static JsonObject visible(Reply reply, long key, TenantScope scope) {
    if (!(reply instanceof Reply.Answered(InstanceExported(Export export))))
      throw new ReadingException(
          "Expected to export process instance '%d', but its broker cannot: upgrade it"
              .formatted(key),
          reply);
    if (!scope.sees(export.tenantId())) throw rejected(InstanceExport.notFound(key));
    Reach readable = scope.grants().reach(CommandPermits.READ_INSTANCE);
    for (String processId : export.processIds())
      if (!readable.has(processId))
        throw new ReadForbiddenException(
            List.of(CommandPermits.READ_INSTANCE),
            "process instance with key '%d' and its called instances".formatted(key));
    if (export.refusal() != null) throw rejected(export.refusal());
    return export.instance();
  }

  private static QueryRejectedException rejected(Rejection rejection) {
    return new QueryRejectedException(rejection.reason(), rejection.message());
  }

  @Override
  public CompletionStage<List<InstanceImported>> install(
      List<JsonObject> instances, ImportOptions options, Caller caller, TenantScope scope) {
    return new ImportRun(commands, caller, scope).start(instances, options);
  }
}
