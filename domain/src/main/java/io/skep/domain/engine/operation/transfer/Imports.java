package io.skep.domain.engine.operation.transfer;

import io.skep.domain.access.Reach;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.ImportForwarded;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.operation.transfer.ImportCommand.KeepForward;
import io.skep.domain.engine.operation.transfer.ImportCommand.ReviewReceipt;
import io.skep.domain.engine.operation.transfer.receipt.Receipt;
import io.skep.domain.engine.operation.transfer.receipt.Receipt.Forward;
import io.skep.domain.engine.operation.transfer.receipt.Receipt.Installed;
import io.skep.domain.engine.operation.transfer.receipt.Receipts;
import io.skep.domain.engine.process.businessid.UniqueId;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.engine.process.slot.SlotTable;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Handles imports: chooses the partition for an instance, and ensures that it is imported only
/// once.
///
/// Each import starts at the home partition of its ID. The instance is installed there, unless it
/// needs the home of a unique business ID or the partition of its start correlation key. Then the
/// import is forwarded, and each partition on the route remembers the next one.
public final class Imports {
  /// The version of the format that is written and read.
  public static final int FORMAT_VERSION = 1;

  private final ImportInstance command;
  private final ImportId id;
  private final Turn turn;
  private final Findings findings = new Findings();
  private final Given root;

  private Imports(ImportInstance command, Turn turn) {
    this.command = command;
    this.turn = turn;
    id = ImportId.of(command.instance());
    root = Given.parse(command.instance(), turn, findings);
  }

  public static void process(ImportCommand command, Turn turn) {
    switch (command) {
      case ImportInstance asked -> turn.answer(new Imports(asked, turn).decide());
      case KeepForward keep -> Receipts.confirm(keep, turn);
      case ImportCommand.ConfirmImport confirm -> Receipts.confirmAtHome(confirm, turn);
      case ReviewReceipt(long key) -> Receipts.review(key, turn);
      case ImportCommand.TakeOverReceipt(Receipt receipt) -> Receipts.put(receipt, turn);
    }
  }

  /// Returns the IDs of the deployed processes of which the command would create instances.
  private static List<String> processIds(ImportInstance command, Turn turn) {
    var imports = new Imports(command, turn);
    var ids = new LinkedHashSet<String>();
    var left = new ArrayDeque<>(List.of(imports.root));
    while (!left.isEmpty()) {
      Given at = left.remove();
      ProcessDefinition process = Lookups.process(at.get("process"), imports.id.tenantId(), turn);
      if (process != null) ids.add(process.bpmnProcessId());
      left.addAll(at.get("children").items());
      if (at.has("called")) left.add(at.get("called"));
    }
    return List.copyOf(ids);
  }

  private Answer decide() {
    checkHead();
    if (findings.hasFaults()) return refused();
    int home = Receipts.homeOf(id, turn);
    if (command.route().isEmpty() && home != here()) return new Answer.Redirected(home);

    // The receipts of a removed partition are at the home, under their former hops.
    if (home == here()
        && !SlotTable.of(turn.state()).isInitial()
        && turn.state().receipts().hasAfter(id, command.route().size()))
      return new ImportForwarded(home, command.hasBusinessId());
    if (turn.isRetired() && !SlotTable.of(turn.state()).isInitial())
      return new Answer.Redirected(here());
    long receiptKey = turn.state().receipts().keyOf(id, command.route().size());
    Receipt known = receiptKey == 0 ? null : turn.state().receipts().get(receiptKey);
    Installed earlier = known == null ? null : known.installed();
    if (earlier != null && !isReplaced(earlier)) return repeated(earlier);

    ProcessDefinition process = Lookups.process(root.get("process"), id.tenantId(), turn);
    String businessId = root.get("businessId").text("");
    UniqueId unique =
        process != null && UniqueIds.isGuarded(businessId, turn)
            ? UniqueId.of(process, businessId)
            : null;
    Forward forward = known == null ? null : known.forward();
    if (forward != null && forward.partitionId() <= turn.partitionCount()) {
      boolean isReserved = unique != null && unique.equals(forward.reserved());
      return new ImportForwarded(forward.partitionId(), command.hasBusinessId() || isReserved);
    }
    if (Receipts.reservedBy(known) != null && !command.options().isDryRun()) {
      // The ID was reserved for a partition that has been removed. The repeat finds it free.
      Receipts.review(receiptKey, turn);
      return new Answer.Redirected(here());
    }
    return process == null ? refused() : place(unique);
  }

  private void checkHead() {
    if (findings.hasFaults()) return;
    Given version = root.get("formatVersion");
    if (version.isAbsent() || version.integer(0, 0, Integer.MAX_VALUE) != FORMAT_VERSION)
      version.expected("version " + FORMAT_VERSION + " of Skep's format of instances");
    if (root.get("source").id().isEmpty()) root.get("source").expected("the name of a system");
    if (root.get("id").id().isEmpty()) root.get("id").expected("the instance's id at its source");
    var _ = root.get("tenantId").text("");
  }

  private boolean isReplaced(Installed earlier) {
    return command.options().againIfEnded()
        && turn.state().elements().get(earlier.processInstanceKey()) == null;
  }

  private Answer repeated(Installed earlier) {
    long startedAtMs = root.get("startedAt").pastTime(0);
    if (startedAtMs != 0 && earlier.startedAtMs() != 0 && startedAtMs != earlier.startedAtMs()) {
      root.get("startedAt")
          .fault(
              "Expected the instance that was imported with this source and id as %d, but that has started at another time: give each system its own source",
              earlier.processInstanceKey());
      return refused();
    }
    return new InstanceImported(
        ImportStatus.ALREADY_IMPORTED,
        earlier.processInstanceKey(),
        earlier.keys(),
        List.of(),
        List.of());
  }

  /// @param unique the instance's business id if it has to be unique, else `null`
  private Answer place(@Nullable UniqueId unique) {
    UniqueId toBeHeld = command.hasBusinessId() ? null : unique;
    if (toBeHeld != null) {
      Answer.Redirected away = Homes.redirection(toBeHeld.businessId(), turn);
      if (away != null && away.partitionId() != here()) return forward(away.partitionId(), null);
      if (away != null || !turn.state().claims().uniqueness().isComplete())
        return new Answer.Redirected(here());
      if (!UniqueIds.isFree(toBeHeld, turn))
        root.get("businessId").fault("%s", UniqueIds.inUse(toBeHeld));
    }
    String startKey = root.get("startCorrelationKey").text("");
    Answer.Redirected elsewhere = startKey.isEmpty() ? null : Homes.redirection(startKey, turn);
    if (elsewhere != null && elsewhere.partitionId() == here()) return elsewhere;
    int partition = elsewhere == null ? here() : elsewhere.partitionId();
    if (partition != here() && toBeHeld == null) return forward(partition, null);

    boolean stays = partition == here() && !command.options().isDryRun();
    var installation = new Installation(root, id, command.options(), findings, turn);
    turn.tentatively(() -> installation.run(unique != null) && stays);
    if (findings.hasFaults()) return refused();
    if (partition != here()) return forward(partition, toBeHeld);
    if (!stays)
      return new InstanceImported(
          ImportStatus.IMPORTABLE, 0, List.of(), findings.workedOut(), List.of());

    if (toBeHeld != null) UniqueIds.hold(toBeHeld, turn);
    long key = installation.rootKey();
    long startedAtMs = root.get("startedAt").pastTime(0);
    var installed = new Installed(key, startedAtMs, findings.keys(), command.route(), false);
    Receipts.keep(id, installed, command.hasBusinessId() ? unique : null, turn);
    return new InstanceImported(
        ImportStatus.IMPORTED, key, installed.keys(), findings.workedOut(), List.of());
  }

  private Answer forward(int partitionId, @Nullable UniqueId reserved) {
    if (!command.options().isDryRun()) {
      if (reserved != null) UniqueIds.hold(reserved, turn);
      Receipts.forward(id, command.route().size(), new Forward(partitionId, reserved), turn);
    }
    return new ImportForwarded(partitionId, command.hasBusinessId() || reserved != null);
  }

  private Answer refused() {
    return new InstanceImported(ImportStatus.REFUSED, 0, List.of(), List.of(), findings.faults());
  }

  private int here() {
    return turn.state().partitionId();
  }

  /// An import brings job types and headers of its own, as a model does, so it needs both permits.
  static void checkPermissions(PermissionGate gate, ImportInstance asked) {
    gate.need(CommandPermits.DEPLOY, Reach.WILDCARD);
    gate.needAll(CommandPermits.CREATE_INSTANCE, processIds(asked, gate.turn()));
  }
}
