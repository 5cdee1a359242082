package io.skep.domain.engine.process.signal;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.process.deployment.Distributions;
import io.skep.domain.engine.process.deployment.StartSubscription;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.limits.InstanceSizeLimit;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.queue.CalledInstances;
import io.skep.domain.engine.process.queue.Delays;
import io.skep.domain.engine.process.queue.KeptSignals;
import io.skep.domain.engine.process.queue.Lags;
import io.skep.domain.engine.process.queue.Moment;
import io.skep.domain.engine.process.queue.QueuedCause;
import io.skep.domain.engine.process.signal.SignalCommand.*;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.engine.process.signal.SignalCommand.ListSignalTakers;
import io.skep.domain.engine.process.signal.SignalCommand.ReceiveQueuedSignal;
import io.skep.domain.engine.process.signal.SignalEvent.*;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Footprint;
import io.skep.domain.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Brings signals to everybody on every partition who listens at that time.
public final class Signals {
  /// How many listeners one step reaches: each may cause some dozen follow-ups.
  private static final int MAX_REACHED = 100;

  /// How many listeners one turn lists: each may have to be read from the disk, which takes 0.06
  /// ms.
  private static final int MAX_LISTED = 200;

  private Signals() {}

  public static void process(SignalCommand command, Turn turn) {
    switch (command) {
      case BroadcastSignal signal -> broadcastForClient(signal, turn);
      case DistributeSignal signal -> take(signal, turn);
      case ListSignalTakers list -> turn.answer(takers(list, turn));
      case ReachListeners reach -> reach(reach, reach.signalKey(), turn);
      case ReceiveQueuedSignal(long rootKey, long key, var signal) ->
          receiveQueued(rootKey, key, signal, turn);
    }
  }

  /// Broadcasts a signal that a process throws. The process does not wait for other partitions.
  ///
  /// @return the signal's key
  public static long broadcast(
      String name, JsonObject variables, ElementInstance thrower, Turn turn) {
    var sent =
        new DistributeSignal(turn.nextKey(), name, variables, thrower.definition().tenantId());
    Mail.broadcast(List.of(sent), turn);
    startAndReach(sent, thrower, turn);
    return sent.signalKey();
  }

  /// Why a signal must not be sent now, `null` if it may.
  public static @Nullable String excessOf(String name, String tenantId, Turn turn) {
    if (!Lags.of(turn.state()).refuseSignal(tenantId, name)) return null;
    return "Expected fewer than %d signals and %d bytes of their variables to be kept for paused, held or delayed instances, but signal '%s' would be one more: try again after these have continued"
        .formatted(KeptSignals.MAX_SIGNALS, KeptSignals.MAX_BYTES, name);
  }

  /// The answer waits for the other partitions, so that the signal cannot reach a subscription that
  /// the client opens afterward.
  private static void broadcastForClient(BroadcastSignal command, Turn turn) {
    String excess = excessOf(command.name(), command.tenantId(), turn);
    if (excess != null) {
      turn.reject(
          new Rejection(Rejection.Reason.INVALID_STATE, excess, ProblemCode.MESSAGE_QUEUE_FULL));
      return;
    }
    // The gateway has checked that only these processes were listening. A subscription of another
    // process is newer than the signal.
    Permissions permissions = turn.sender().permissions();
    OnlyProcesses reached = permissions == null ? null : permissions.updated();
    long key = turn.nextKey();
    var sent =
        new DistributeSignal(key, command.name(), command.variables(), command.tenantId(), reached);
    if (turn.replays(Replayed.UNAWAITED_SIGNALS)) {
      Mail.broadcast(List.of(sent), turn);
      turn.answer(new Answer.Done(key));
    } else {
      Distributions.begin(key, new Answer.Done(key), List.of(sent), turn);
    }
    startAndReach(sent, null, turn);
  }

  private static void startAndReach(
      DistributeSignal sent, @Nullable ElementInstance thrower, Turn turn) {
    var signal =
        new SignalBroadcast(sent.signalKey(), sent.name(), sent.variables(), sent.tenantId());
    turn.append(signal);
    // Who is made by this signal came later than it.
    ReachListeners to = toListeners(sent, turn);
    keep(to, thrower, turn);
    start(signal, turn);
    reach(to, signal.key(), turn);
  }

  /// Processes start where the signal was broadcast, and nowhere else: one instance of each.
  private static void start(SignalBroadcast signal, Turn turn) {
    for (StartSubscription waiting :
        turn.state().startSubscriptions().of(Trigger.SIGNAL, signal.name(), signal.tenantId())) {
      StartSubscription subscription = waiting.rolledOut("", signal.variables(), turn);
      long key = turn.nextKey();
      Elements.enterProcess(
          key, subscription.definition(), subscription.startEvent(), signal.variables(), turn);
      turn.inputs().signalStarted(key, signal.key());
    }
  }

  /// The ids of the processes that a signal would start.
  private static List<String> started(String name, String tenantId, Turn turn) {
    return turn.state().startSubscriptions().of(Trigger.SIGNAL, name, tenantId).stream()
        .map(StartSubscription::bpmnProcessId)
        .toList();
  }

  private static Answer takers(ListSignalTakers list, Turn turn) {
    List<Long> keys =
        turn.state()
            .signalSubscriptions()
            .between(list.tenantId(), list.name(), list.afterKey(), Long.MAX_VALUE, MAX_LISTED);
    return new Answer.SignalTakers(
        keys.stream().map(key -> processOf(key, turn)).distinct().toList(),
        started(list.name(), list.tenantId(), turn),
        keys.size() < MAX_LISTED ? 0 : keys.getLast());
  }

  private static String processOf(long subscriptionKey, Turn turn) {
    return turn.state()
        .signalSubscriptions()
        .get(subscriptionKey)
        .place()
        .definition()
        .bpmnProcessId();
  }

  private static void take(DistributeSignal sent, Turn turn) {
    var signal =
        new SignalBroadcast(sent.signalKey(), sent.name(), sent.variables(), sent.tenantId());
    turn.append(signal);
    ReachListeners to = toListeners(sent, turn);
    keep(to, null, turn);
    reach(to, signal.key(), turn);
  }

  private static ReachListeners toListeners(DistributeSignal sent, Turn turn) {
    long upToKey = turn.lastKey();
    boolean isRemote =
        sent.signalKey() != upToKey && !turn.replays(Replayed.SIGNAL_FOLLOW_UPS_WITHOUT_KEYS);
    return new ReachListeners(
        sent.name(),
        sent.variables(),
        sent.tenantId(),
        0,
        upToKey,
        sent.processes(),
        isRemote ? sent.signalKey() : 0);
  }

  private static void reach(ReachListeners to, long signalKey, Turn turn) {
    var keys =
        turn.state()
            .signalSubscriptions()
            .between(to.tenantId(), to.name(), to.afterKey(), to.upToKey(), MAX_REACHED);
    boolean isForOne = to.afterKey() + 1 == to.upToKey();
    for (long key : keys) {
      if (turn.isIsolating() && !isForOne) turn.then(to.between(key - 1, key));
      else if (!queues(key, to, turn)) occur(key, to, signalKey, turn);
    }
    if (keys.size() < MAX_REACHED) return;
    turn.then(to.between(keys.getLast(), to.upToKey()));
  }

  /// Queues a signal for a subscription whose instance has earlier causes.
  ///
  /// @return whether the signal must not occur now
  private static boolean queues(long key, ReachListeners signal, Turn turn) {
    if (turn.gateIfNeeded() == null) return false;
    ElementInstance holder =
        turn.state().elements().get(PartKind.SIGNAL_SUBSCRIPTION.holderOf(key, turn.state()));
    if (holder == null || turn.state().elements().suspended().has(holder.processInstanceKey()))
      return false;
    if (!Delays.isBehind(holder, turn)) return false;
    Moment kept = KeptSignals.momentOf(signal, turn.state());
    // No limit refuses the signals for the callers and called instances of a suspended instance.
    if (kept == null && Delays.isFull(holder, turn)) return false;
    var step = new ReceiveQueuedSignal(Delays.rootOf(holder, turn).key(), key, signal);
    long bytes = kept == null ? Footprint.of(signal.variables()) : 0;
    Moment moment = kept == null ? Delays.arrival(holder, turn) : kept;
    Delays.queue(holder, new QueuedCause(moment, List.of(step), bytes), turn);
    return true;
  }

  /// Keeps a signal that has just arrived, if a delayed instance may need it.
  ///
  /// @param thrower `null` unless an element instance of this partition has thrown it
  private static void keep(ReachListeners signal, @Nullable ElementInstance thrower, Turn turn) {
    if (!KeptSignals.isNeeded(signal, turn.state())) return;
    long throwerKey = thrower == null ? 0 : Delays.rootOf(thrower, turn).key();
    KeptSignals.add(new KeptSignals.Kept(KeptSignals.nextMoment(turn), throwerKey, signal), turn);
  }

  /// Lets a signal occur in a root instance whose earlier causes have run.
  ///
  /// @param subscriptionKey 0 for all subscriptions that have opened since the broadcast
  private static void receiveQueued(
      long rootKey, long subscriptionKey, ReachListeners signal, Turn turn) {
    List<Long> keys =
        subscriptionKey != 0 ? List.of(subscriptionKey) : openedSince(signal, rootKey, turn);
    for (long key : keys) occur(key, signal, signal.signalKey(), turn);
  }

  private static List<Long> openedSince(ReachListeners signal, long rootKey, Turn turn) {
    ElementInstanceTable elements = turn.state().elements();
    if (elements.get(rootKey) == null) return List.of();
    var keys = new ArrayList<Long>();
    for (long instanceKey : CalledInstances.of(elements.get(rootKey), Long.MAX_VALUE, turn))
      for (ElementInstance at : Children.withDescendants(elements.get(instanceKey), turn))
        for (long key : at.parts(PartKind.SIGNAL_SUBSCRIPTION))
          if (key > signal.upToKey()
              && turn.state()
                  .signalSubscriptions()
                  .get(key)
                  .start()
                  .signalName()
                  .equals(signal.name())) keys.add(key);
    keys.sort(null);
    return keys;
  }

  private static void occur(long key, ReachListeners to, long signalKey, Turn turn) {
    JsonObject variables = to.variables();
    SignalSubscription subscription = turn.state().signalSubscriptions().get(key);
    // A listener that was reached before has ended it.
    if (subscription == null) return;
    if (to.processes() != null && !to.processes().has(processOf(key, turn))) return;
    ElementInstance holder = turn.state().elements().get(subscription.elementInstanceKey());
    if (!Subscriptions.mayOccur(holder, subscription.start().event(), turn)) return;
    if (InstanceSizeLimit.declines(
        subscription, subscription.start().interrupting(), variables, turn)) return;
    turn.inputs()
        .signalReceived(
            holder.place(), subscription.start().event(), signalKey, to.name(), variables);
    if (subscription.start().interrupting()) close(key, holder, turn);
    Subscriptions.occur(holder, subscription.start().event(), variables, turn);
  }

  /// Begins to listen.
  public static void listen(ElementInstance self, SignalSubscription.Start start, Turn turn) {
    turn.append(new SubscriptionCreated(turn.nextKey(), self.key(), start, self.place()));
  }

  /// Listens no longer.
  public static void close(long key, ElementInstance self, Turn turn) {
    var start = turn.state().signalSubscriptions().get(key).start();
    turn.append(new SubscriptionDeleted(key, self.key(), start, self.place()));
  }

  /// Checks the processes that a signal starts. For waiting instances see `ListSignalTakers`.
  static void checkPermissions(PermissionGate gate, BroadcastSignal signal) {
    gate.needAll(
        CommandPermits.CREATE_INSTANCE, started(signal.name(), signal.tenantId(), gate.turn()));
  }
}
