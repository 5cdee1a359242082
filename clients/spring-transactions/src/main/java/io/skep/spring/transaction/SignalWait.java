package io.skep.spring.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.model.PendingSignalReceiversRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/// Holds back a signal from [Command#signalAfterDelegates] until the instances that are on their
/// way to it have arrived. The wait is limited and ends with the broadcast, because a delegate that
/// takes long is likely asynchronous, and Camunda 7 does not wait for those.
final class SignalWait {
  private static final Log LOG = LogFactory.getLog(Outbox.class);
  private static final long MAX_PAUSE_MS = 1_000;

  /// About a minute. Counting pauses keeps downtime from using up the wait.
  private static final int MAX_WAITS = 64;

  private static final String FOLLOWS_SIGNAL = "followsSignal";

  /// The instances that were on their way when the signal's turn came. Later ones do not count.
  private static final String INSTANCES = "instances";

  private SignalWait() {}

  /// Returns the first value of the property [Command#WAIT].
  static Map<String, ?> state(boolean followsSignal) {
    return Map.of(FOLLOWS_SIGNAL, followsSignal);
  }

  /// Waits for a signal that is not stored, and returns the command to send.
  static Command await(Command signal, ReceiverLookup lookup) {
    return released(signal, pending(signal, lookup, List.of(), true));
  }

  /// Returns a claimed row's command, or null if it is a signal that must wait or is no longer this
  /// sender's. Does not block, because the sender may be needed for the results of those delegates.
  static @Nullable Command release(Row row, Tables tables, ReceiverLookup lookup) {
    Command signal = row.command();
    if (!signal.waitsForDelegates()) return signal;
    JsonNode state = signal.body.path(Command.WAIT);
    List<String> known = new ArrayList<>();
    state.path(INSTANCES).forEach(key -> known.add(key.asText()));
    boolean mayWait = row.waits() < MAX_WAITS;
    long pauseMs = Requests.backoffMs(row.waits(), MAX_PAUSE_MS);
    boolean followsCommand = known.isEmpty() && tables.hasUnsentBefore(row);
    // Not limited here, because the earlier signal's own wait is.
    boolean followsSignal = state.path(FOLLOWS_SIGNAL).asBoolean() && tables.hasSignalBefore(row);
    // This request fails while Skep is down, so that those pauses are not counted.
    List<String> pending = pending(signal, lookup, known, false);
    if (followsSignal || (mayWait && followsCommand)) {
      tables.awaitReceiver(row, pauseMs, row.waits() + 1, "Waits for earlier commands");
      return null;
    }
    if (followsCommand)
      LOG.warn(
          "The signal '%s' is broadcast although earlier commands are still in the outbox, so their instances may miss it"
              .formatted(new PendingSignalReceiversRequest(signal.body).signalName()));
    if (mayWait && !pending.isEmpty()) {
      if (tables.rewrite(row, signal.with(Command.WAIT, Map.of(INSTANCES, pending))))
        tables.awaitReceiver(
            row, pauseMs, row.waits() + 1, "Waits for the delegates of its receivers");
      return null;
    }
    Command ready = released(signal, pending);
    return tables.rewrite(row, ready) ? ready : null;
  }

  private static List<String> pending(
      Command signal, ReceiverLookup lookup, List<String> among, boolean waits) {
    var request = new PendingSignalReceiversRequest(signal.body);
    return lookup.ofSignal(request.signalName(), request.tenantId(), among, waits);
  }

  private static Command released(Command signal, List<String> pending) {
    if (!pending.isEmpty())
      LOG.warn(
          "The signal '%s' is broadcast although %d instances still run delegates, and may miss it. One of them is %s"
              .formatted(
                  new PendingSignalReceiversRequest(signal.body).signalName(),
                  pending.size(),
                  pending.get(0)));
    return signal.with(Command.WAIT, null);
  }
}
