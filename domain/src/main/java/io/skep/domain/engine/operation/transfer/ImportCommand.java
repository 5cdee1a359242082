package io.skep.domain.engine.operation.transfer;

import io.skep.domain.cluster.Destination;
import io.skep.domain.engine.Answer.ImportForwarded;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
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

/// The commands that import instances and maintain their receipts.
public sealed interface ImportCommand extends Command {
  /// Atomically installs a running root instance with its called instances. Answered with
  /// [io.skep.domain.engine.Answer.InstanceImported] or [ImportForwarded]. The command has no
  /// record of its own, because the records of its events contain all its data.
  ///
  /// @param route the partitions that the import was forwarded to, this one last; empty at the home
  ///   of its ID, where it starts
  /// @param hasBusinessId whether the home of its business ID has reserved that ID for it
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
            .byPeople();

    /// Creates the command as a client sends it.
    public ImportInstance(JsonObject instance, ImportOptions options) {
      this(instance, options, List.of(), false);
    }

    /// Returns the command to send to the partition that the import was forwarded to.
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

  /// Confirms to a forwarding partition that the instance is installed, so that it keeps the
  /// forward.
  ///
  /// @param hop the receiver's position on the route, 0 for the home
  /// @param taken the instance's business ID, if the receiver has reserved it; else `null`
  record KeepForward(ImportId id, int hop, int nextPartition, @Nullable UniqueId taken)
      implements ImportCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Confirms to the home of a reserved business ID that the instance is installed. Used once slots
  /// have moved. The home counts the instance, and only then sends the [KeepForward] that ends the
  /// reservation.
  ///
  /// @param route as in [ImportInstance]
  record ConfirmImport(ImportId id, List<Integer> route, UniqueId taken) implements ImportCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// A receipt from a partition that has lost its slot, or that is being removed.
  record TakeOverReceipt(Receipt receipt) implements ImportCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Renews or deletes a receipt that is due.
  record ReviewReceipt(long receiptKey) implements ImportCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
