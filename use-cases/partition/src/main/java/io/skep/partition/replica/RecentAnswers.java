package io.skep.partition.replica;

import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.admin.envelope.Envelopes;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Caches the answers to the latest numbered commands. Every replica runs the commands and keeps
/// their answers, so a new leader can answer a command that a gateway sends again.
///
/// The cache is not part of the state: the engine alone ensures that a command runs once. If an
/// answer is missing here, the client gets an error that says that its command may have run.
///
/// Requires the engine's lock.
final class RecentAnswers {
  /// An estimate of the heap for one entry with a small answer.
  static final int ENTRY_BYTES = 160;

  private static final long MIN_BYTES = 128 << 10;
  private static final long MAX_BYTES = 4 << 20;

  private final long maxBytes;
  private final ArrayDeque<Entry> answered = new ArrayDeque<>();

  /// Commands that a later turn answers, by request. They outlast the answers of later commands.
  private final SequencedMap<Long, Entry> waiting = new LinkedHashMap<>();

  private long bytes;

  /// @param request the number under which the engine answers the command
  /// @param answer `null` while the command waits for a later turn
  record Entry(long gateway, long number, long request, @Nullable Answer answer, int bytes) {
    boolean isOf(Command command) {
      return gateway == Envelopes.gatewayOf(command) && number == Envelopes.numberOf(command);
    }
  }

  /// @param maxBytes the heap for answers; as much again for commands that still wait
  RecentAnswers(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /// The cache for one of a broker's replicas, which together get about one percent of the heap.
  static RecentAnswers forReplica(long heapBytes, long replicas) {
    return new RecentAnswers(Math.clamp(heapBytes / 100 / replicas, MIN_BYTES, MAX_BYTES));
  }

  /// Notes the outcome of any command: its own answer, and the answers to earlier commands.
  void ran(Command command, long request, Outcome outcome) {
    Answer answer = outcome.answer();
    if (Envelopes.isNumbered(command)) {
      long gateway = Envelopes.gatewayOf(command);
      long number = Envelopes.numberOf(command);
      if (answer == null) await(new Entry(gateway, number, request, null, 0));
      else if (!(answer instanceof Answer.NumberRefused)) keep(gateway, number, request, answer);
    }
    if (waiting.isEmpty()) return;
    for (int i = 0; i < outcome.replies().size(); i++) {
      Outcome.Reply reply = outcome.replies().get(i);
      Entry entry = waiting.remove(reply.request());
      if (entry != null) keep(entry.gateway, entry.number, entry.request, reply.answer());
    }
    for (int i = 0; i < outcome.abandoned().size(); i++) waiting.remove(outcome.abandoned().get(i));
  }

  /// What is known of an earlier run of a numbered command, or `null`. Takes time in proportion to
  /// the commands since that run.
  @Nullable Entry find(Command command) {
    for (Entry entry : answered.reversed()) if (entry.isOf(command)) return entry;
    for (Entry entry : waiting.values()) if (entry.isOf(command)) return entry;
    return null;
  }

  private void await(Entry entry) {
    waiting.put(entry.request, entry);
    if (waiting.size() > maxBytes / ENTRY_BYTES) waiting.pollFirstEntry();
  }

  private void keep(long gateway, long number, long request, Answer answer) {
    int size = ENTRY_BYTES + contentBytes(answer);
    // One large answer must not displace all the others.
    if (size > maxBytes / 4) return;
    answered.addLast(new Entry(gateway, number, request, answer, size));
    bytes += size;
    while (bytes > maxBytes) bytes -= answered.removeFirst().bytes;
  }

  private static int contentBytes(Answer answer) {
    if (answer instanceof Answer.Done) return 0;
    if (answer instanceof Answer.InstanceCreated created && !created.isDetailed()) return 0;
    if (answer instanceof Answer.InstanceCompleted completed)
      return 2 * completed.variables().textLength();
    var encoded = new StateWriter();
    Answer.FORM.write(answer, encoded);
    return 2 * encoded.size();
  }
}
