package io.skep.partition.inbound;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.deployment.InboundTable;
import io.skep.domain.engine.process.deployment.InboundTable.Listing;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.deployment.UpgradeOrigin;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.protocol.PartitionQuery.FetchInbound;
import io.skep.domain.protocol.PartitionQuery.FindRunning;
import io.skep.domain.protocol.QueryResult.InboundFetched;
import io.skep.domain.protocol.QueryResult.RunningFound;
import io.skep.partition.log.Sequencer;
import io.skep.partition.log.Withheld;
import io.skep.partition.state.EngineTurns;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Serves gateways that run inbound connectors: [FetchInbound] lists the committed connectors in
/// pages, and [FindRunning] finds the definitions with running instances. Only a confirmed leader
/// answers, and it needs neither a log entry nor the history.
public final class InboundServer {
  /// A page ends with the process version that makes it reach this many characters.
  static final int PAGE_CHARACTERS = 128 * 1024;

  private static final long CHARACTERS_OF_A_RECORD = 64;

  private final boolean takesDeployments;
  private final Sequencer sequencer;
  private final EngineTurns turns;

  // Used only by the thread that applies entries. A purge replaces the table.
  private final PendingDefaults pendingDefaults = new PendingDefaults();
  private @Nullable InboundTable appliedTable;
  private long appliedChanges;
  private @Nullable ModelRules appliedOrigin;
  private View applied = new View(new Listing(1, List.of()), List.of());

  private volatile View committed = applied;

  /// @param distributing keys of deployments whose arrival, promotion or rollback other partitions
  ///   have yet to acknowledge
  private record View(Listing listing, List<Long> distributing) {}

  public InboundServer(int partitionId, Sequencer sequencer, EngineTurns turns) {
    this.takesDeployments = partitionId == Routing.DEPLOYMENT_PARTITION;
    this.sequencer = sequencer;
    this.turns = turns;
  }

  /// Records a command's changes. Call it before the command's answer is withheld, so that a client
  /// that has the answer to a deployment finds its webhooks.
  public void ran(State state, Withheld withheld) {
    if (!takesDeployments) return;
    if (isCurrent(state) && applied.distributing().isEmpty()) return;
    if (!sequencer.isLeading()) return;
    View changed = take(state);
    withheld.add(() -> committed = changed);
  }

  /// Called with the engine's lock held when this replica is about to become the leader.
  public void lead(State state) {
    if (takesDeployments) committed = take(state);
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean isCurrent(State state) {
    InboundTable table = state.processes().inbound();
    return table == appliedTable
        && table.changes() == appliedChanges
        && UpgradeOrigin.rulesOf(null, state, state.logicVersion()) == appliedOrigin;
  }

  private View take(State state) {
    InboundTable table = state.processes().inbound();
    List<Long> distributions = Arrays.stream(state.distributions().sortedKeys()).boxed().toList();
    Listing listing = applied.listing();
    if (!isCurrent(state)) {
      listing = table.listing(UpgradeOrigin.rulesOf(null, state, state.logicVersion()));
      pendingDefaults.change(applied.listing().versions(), listing.versions(), distributions);
    }
    appliedTable = table;
    appliedChanges = table.changes();
    appliedOrigin = UpgradeOrigin.rulesOf(null, state, state.logicVersion());
    applied = new View(listing, pendingDefaults.addTo(distributions));
    return applied;
  }

  public void answer(FetchInbound query, Reply.Listener listener) {
    asLeader(() -> new Reply.Answered(page(query, committed)), listener);
  }

  public void answer(FindRunning query, Reply.Listener listener) {
    asLeader(() -> new Reply.Answered(turns.read(engine -> running(query, engine))), listener);
  }

  /// Confirms the leadership first: an isolated leader lacks the changes of its successor.
  private void asLeader(Supplier<Reply> reply, Reply.Listener listener) {
    var _ =
        sequencer
            .confirmLead()
            .whenComplete(
                (isLeading, _) ->
                    listener.onReply(
                        Boolean.TRUE.equals(isLeading) ? reply.get() : sequencer.notLeader()));
  }

  private static RunningFound running(FindRunning query, Engine engine) {
    return new RunningFound(
        query.definitionKeys().stream()
            .filter(key -> engine.state().elements().countInstances(key) > 0)
            .toList());
  }

  private static InboundFetched page(FetchInbound query, View view) {
    long fingerprint = view.listing().fingerprint();
    var page = new ArrayList<InboundVersion>();
    if (fingerprint == query.knownFingerprint())
      return new InboundFetched(fingerprint, page, false, view.distributing());
    long characters = 0;
    for (InboundVersion version : view.listing().versions()) {
      if (version.key() <= query.afterKey()) continue;
      if (characters >= PAGE_CHARACTERS)
        return new InboundFetched(fingerprint, page, true, view.distributing());
      page.add(version);
      for (ConnectorElement element : version.elements()) characters += charactersOf(element);
    }
    return new InboundFetched(fingerprint, page, false, view.distributing());
  }

  private static long charactersOf(ConnectorElement element) {
    long count = CHARACTERS_OF_A_RECORD + element.elementId().length();
    for (var property : element.properties())
      count += property.name().length() + property.value().length() + 4;
    return count + element.messageName().length();
  }
}
