package io.skep.domain.engine.operation.transfer;

import io.skep.domain.cluster.Destination;
import io.skep.domain.engine.Answer.ImportForwarded;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.operation.transfer.receipt.Receipt;
import io.skep.domain.engine.process.businessid.UniqueId;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Commands that install instances and keep their receipts.
public sealed interface ImportCommand extends Command {
  /// Installs a running root instance with those it has called, all or nothing. Answered with
  /// [io.skep.domain.engine.Answer.InstanceImported] or [ImportForwarded]. It has no record of its
  /// own: those of its events say all that it holds.
  ///
  /// @param route the partitions that it was forwarded to, this one last; empty at the home of its
  ///   id, where it begins
  /// @param hasBusinessId whether the home of its business id has reserved that for it
  record ImportInstance(
      JsonObject instance, ImportOptions options, List<Integer> route, boolean hasBusinessId)
      implements ImportCommand {
    private static final CommandKind KIND =
        CommandKind.to(null, null, ImportInstance::partition)
            .permission(
                List.of(CommandPermits.CREATE_INSTANCE, CommandPermits.DEPLOY),
                Imports::checkPermissions)
            .audited(_ -> Act.on(Subject.PROCESS_INSTANCE, Verb.CREATE, 0).described("import"))
            .runsWhileSuspended()
            .size(Adds.INSTANCES, c -> Footprint.ofImport(c.instance().text()))
            .byPeople()
            .needing(Feature.IMPORTS);

    /// As a client sends it.
    public ImportInstance(JsonObject instance, ImportOptions options) {
      this(instance, options, List.of(), false);
    }

    /// The same for the partition that an answer has named.
    public ImportInstance following(ImportForwarded forward) {
      List<Integer> longer =
          Stream.concat(route.stream(), Stream.of(forward.partitionId())).toList();
      return new ImportInstance(instance, options, longer, forward.hasBusinessId());
    }

    private Destination partition() {
      return route.isEmpty()
          ? new Destination.OfHash(ImportId.of(instance).id())
          : new Destination.Fixed(route.getLast());
    }

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To a partition that has forwarded an import: the instance is installed, so the forward stays.
  ///
  /// @param hop the place of the receiver on the route, 0 for the home
  /// @param taken the business id that the instance has from now on, if the receiver has reserved
  ///   it; else `null`
  record KeepForward(ImportId id, int hop, int nextPartition, @Nullable UniqueId taken)
      implements ImportCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().needing(Feature.IMPORTS);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the home of a reserved business ID, once slots move: the instance is installed. The home
  /// counts the instance, and only then sends the [KeepForward] that ends the reservation.
  ///
  /// @param route as in [ImportInstance]
  record ConfirmImport(ImportId id, List<Integer> route, UniqueId taken) implements ImportCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers().endingWork().needing(Feature.IMPORTS_CONFIRMED_AT_HOME);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// A receipt from a partition that has lost its slot, or that is being removed.
  record TakeOverReceipt(Receipt receipt) implements ImportCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers().endingWork().needing(Feature.MOVABLE_SLOTS);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// A receipt is due: it is renewed or forgotten.
  record ReviewReceipt(long receiptKey) implements ImportCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
