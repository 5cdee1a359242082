package io.skep.partition.history;

import static java.util.Objects.requireNonNull;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.note.NoteCommand;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddIncidentNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddInstanceNote;
import io.skep.domain.engine.process.instance.note.NoteCommand.AddTaskNote;
import io.skep.domain.problem.ProblemCode;
import io.skep.domain.protocol.PartitionQuery.QueryHistory;
import io.skep.domain.protocol.QueryResult;
import io.skep.domain.search.HistoryState;
import io.skep.domain.search.Hits;
import io.skep.domain.search.LocalResult;
import io.skep.domain.search.QueryForm;
import io.skep.domain.search.QueryMessage;
import io.skep.domain.search.Reach;
import io.skep.domain.search.ResultForm;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.partition.log.Sequencer;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.History;
import io.skep.port.out.history.HistoryException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Answers searches and counts from the partition's history while this replica is the leader. A
/// query sees every command that was acknowledged before it: it runs only after a quorum has
/// confirmed the leadership, and the history contains everything that was applied by then.
public final class HistoryQueries {
  private final int partitionId;
  private final OperatorLog operatorLog;
  private final Optional<History> history;
  private final Sequencer sequencer;
  private final ReplicaHistory own;
  private final LongSupplier position;
  private final RunningQueries running;

  /// @param position of the last record that was applied
  public HistoryQueries(
      int partitionId,
      Clock clock,
      Scheduler scheduler,
      OperatorLog operatorLog,
      Optional<History> history,
      Sequencer sequencer,
      ReplicaHistory own,
      LongSupplier position) {
    this.partitionId = partitionId;
    this.operatorLog = operatorLog;
    this.history = history;
    this.sequencer = sequencer;
    this.own = own;
    this.position = position;
    running = new RunningQueries(scheduler, clock);
  }

  /// Notes are read only from the history, so a leader without one accepts none.
  ///
  /// @return `null` if the command adds no note, or the note can be read
  public @Nullable Reply refusalOfNote(Command command) {
    if (history.isPresent() && own.state() != HistoryState.DISABLED) return null;
    boolean hasReason =
        command.itself() instanceof CancelProcessInstance cancel && !cancel.reason().isEmpty();
    if (!hasReason && !(command.itself() instanceof NoteCommand note && isAddition(note)))
      return null;
    if (!sequencer.isLeading()) return sequencer.notLeader();
    return disabled(
        "Expected a history from which the text can be read, but it is disabled on this broker. %s skep.broker.history.enabled=true"
            .formatted(hasReason ? "Omit the reason, or set" : "Set"));
  }

  private static boolean isAddition(NoteCommand command) {
    return switch (command) {
      case AddInstanceNote _, AddIncidentNote _, AddTaskNote _ -> true;
      case NoteCommand.DeleteInstanceNote _, NoteCommand.DeleteTaskNote _ -> false;
    };
  }

  public void answer(QueryHistory command, Reply.Listener listener) {
    if (!sequencer.isLeading()) {
      listener.onReply(sequencer.notLeader());
      return;
    }
    if (history.isEmpty()) {
      listener.onReply(
          disabled("Expected to search the history, but history is disabled on this broker"));
      return;
    }
    if (!own.isReady() && own.state() != HistoryState.DISABLED) {
      listener.onReply(unavailable(HistoryLogMessages.unavailable(own.status())));
      return;
    }
    QueryMessage message;
    try {
      message = QueryForm.readMessage(command.query());
    } catch (CorruptStateException e) {
      listener.onReply(rejected(Rejection.Reason.INVALID_ARGUMENT, e.getMessage()));
      return;
    }
    switch (message) {
      case QueryMessage.Run run -> run(run, listener);
      case QueryMessage.Cancel(long id) -> {
        running.cancel(id);
        listener.onReply(read(new byte[0]));
      }
    }
  }

  private void run(QueryMessage.Run run, Reply.Listener listener) {
    RunningQueries.Running query = running.begin(run.id(), run.timeoutMs(), listener);
    sequencer
        .confirmLead()
        .thenCompose(
            isLeading ->
                isLeading
                    ? ask(history.get(), run, query.cancellation()).thenApply(HistoryQueries::read)
                    : CompletableFuture.completedFuture(sequencer.notLeader()))
        .whenComplete((reply, failure) -> query.end(failure == null ? reply : failed(failure)));
  }

  private static Reply read(byte[] result) {
    return new Reply.Answered(new QueryResult.HistoryRead(result));
  }

  private CompletionStage<byte[]> ask(
      History history, QueryMessage.Run run, Cancellation cancellation) {
    return switch (run.query()) {
      case Search search ->
          search(history, search, run.reach(), cancellation)
              .thenApply(hits -> ResultForm.write(search, hits, sequencer.maxMessageBytes()));
      case Tally tally ->
          count(history, tally, run.reach(), cancellation).thenApply(ResultForm::write);
    };
  }

  private CompletionStage<LocalResult<Hits>> search(
      History history, Search search, Reach reach, Cancellation cancellation) {
    long seen = position.getAsLong();
    return switch (reach) {
      case Reach.Whole _ ->
          history.search(partitionId, seen, search, cancellation).thenApply(LocalResult::whole);
      case Reach.Local _ -> history.searchLocally(partitionId, seen, search, cancellation);
      case Reach.Archive archive ->
          history.searchArchive(archive, search, cancellation).thenApply(LocalResult::whole);
    };
  }

  private CompletionStage<LocalResult<List<Tally.Group>>> count(
      History history, Tally tally, Reach reach, Cancellation cancellation) {
    long seen = position.getAsLong();
    return switch (reach) {
      case Reach.Whole _ ->
          history.count(partitionId, seen, tally, cancellation).thenApply(LocalResult::whole);
      case Reach.Local _ -> history.countLocally(partitionId, seen, tally, cancellation);
      case Reach.Archive archive ->
          history.countArchive(archive, tally, cancellation).thenApply(LocalResult::whole);
    };
  }

  private Reply failed(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof HistoryException told && !told.isKept())
      return disabled(String.valueOf(told.getMessage()));
    if (cause instanceof HistoryException told && told.reason() != Reply.Reason.INTERNAL)
      return new Reply.Refused(told.reason(), told.getMessage(), -1);
    operatorLog.error("Partition %d cannot read its history".formatted(partitionId), cause);
    return new Reply.Refused(
        Reply.Reason.INTERNAL,
        "Expected to read the history of partition %d, but: %s"
            .formatted(partitionId, requireNonNull(cause).getMessage()),
        -1);
  }

  /// Uses a reason that makes a gateway of any version retry until its client's timeout.
  private static Reply unavailable(String message) {
    return new Reply.Refused(Reply.Reason.UNREACHABLE, message, -1);
  }

  private static Reply disabled(String message) {
    return new Reply.Answered(
        new Rejection(Rejection.Reason.INVALID_STATE, message, ProblemCode.HISTORY_DISABLED));
  }

  private static Reply rejected(Rejection.Reason reason, @Nullable String message) {
    return new Reply.Answered(new Rejection(reason, message));
  }
}
