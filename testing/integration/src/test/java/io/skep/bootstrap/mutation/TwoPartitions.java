package io.skep.bootstrap.mutation;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.bpmn.ResourceReader_Factory;
import io.skep.adapter.history.HistorySettings;
import io.skep.adapter.history.LocalHistory;
import io.skep.adapter.history.LocalHistory_Factory;
import io.skep.adapter.sbe.codec.AnswerCodec;
import io.skep.adapter.sbe.codec.CommandCodec;
import io.skep.adapter.sbe.codec.Message;
import io.skep.adapter.sbe.codec.Message.Origin;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.CheckpointMemory;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.idempotency.StoredResponses;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.AcknowledgeMessages;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.partition.resources.SharedDefinitions;
import io.skep.port.out.SystemTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.ExpandableArrayBuffer;

/// Two engines on the calling thread, with the real reader, codecs and history. Every command and
/// answer is encoded and decoded, and a fault in an engine fails the test.
final class TwoPartitions implements AutoCloseable {
  static final List<Integer> IDS = List.of(1, 2);

  private static final ProcessReader FILES = ResourceReader_Factory.newInstance();

  private final ProcessReader reader = new SharedDefinitions(1L << 30).caching(FILES);
  private final Map<Integer, Engine> engines = new HashMap<>();
  private final Map<Long, Answer> answers = new HashMap<>();
  private final Set<String> jobTypes = new LinkedHashSet<>();
  private final HistorySettings settings;
  private LocalHistory history;
  private long lastRequest;

  /// @param directory for the history
  TwoPartitions(Path directory) {
    settings = new HistorySettings(true, directory, Duration.ofDays(36_500), 1_000_000);
    for (int id : IDS) engines.put(id, newEngine(id));
    openHistory();
  }

  private Engine newEngine(int id) {
    return new Engine(id, IDS.size(), reader, /* recording= */ true);
  }

  private void openHistory() {
    history = LocalHistory_Factory.newInstance(settings, new SystemTime(), FILES);
    for (int id : IDS) history.resume(id, engines.get(id).position(), _ -> {});
  }

  State state(int id) {
    return engines.get(id).state();
  }

  /// Runs a command and one round of what follows from it, because a model may never end.
  Answer ask(int id, Command command) {
    long request = run(id, command);
    for (int from : IDS) {
      if (engines.get(from).hasBacklog()) run(from, new ContinueFollowUps());
      deliver(from, 3 - from);
    }
    Answer answer = answers.get(request);
    answers.clear();
    return answer;
  }

  /// The types of the jobs that were created since the last call.
  List<String> takeJobTypes() {
    List<String> types = List.copyOf(jobTypes);
    jobTypes.clear();
    return types;
  }

  private void deliver(int from, int to) {
    Mailbox mailbox = state(from).mailboxes().get(to);
    if (mailbox.unacknowledgedCount() == 0) return;
    List<Command> messages =
        IntStream.range(0, mailbox.unacknowledgedCount())
            .mapToObj(mailbox::unacknowledged)
            .toList();
    long request = run(to, new ReceiveMessages(from, mailbox.firstUnacknowledged(), messages));
    var received = (Answer.MessagesReceived) answers.get(request);
    run(from, new AcknowledgeMessages(to, received.upToNumber()));
  }

  private long run(int id, Command command) {
    Engine engine = engines.get(id);
    long before = engine.position();
    long request = ++lastRequest;
    Command sent = CommandCodec.decode(CommandCodec.encode(command), Origin.PEER);
    Outcome outcome = engine.process(sent, START_MS, request, request);
    if (outcome.fault() != null)
      throw new AssertionError("A fault in the engine: " + outcome.fault(), outcome.fault());
    if (outcome.answer() != null) answers.put(request, sent(outcome.answer()));
    for (Outcome.Reply reply : outcome.replies())
      answers.put(reply.request(), sent(reply.answer()));
    jobTypes.addAll(outcome.availableJobTypes());
    if (engine.position() > before) {
      history.accept(
          id,
          engine.position(),
          START_MS,
          Engine.LOGIC_VERSION,
          List.copyOf(outcome.events()),
          List.copyOf(outcome.causes()));
      history.awaitRoom(id);
    }
    return request;
  }

  private static Answer sent(Answer answer) {
    StoredResponses.decode(StoredResponses.encode(answer));
    var buffer = new ExpandableArrayBuffer();
    int end = AnswerCodec.encode(answer, buffer, 0);
    return (Answer) Message.read(buffer.byteArray(), 0, end, Origin.PEER, AnswerCodec::decode);
  }

  /// Takes checkpoints, and continues with engines and a history that have only what was stored.
  void restart() {
    for (int id : IDS) {
      await(history.whenSecured(id, engines.get(id).position()));
      assertEquals(List.of(), history.gaps(id), "events that the history could not index");
      var checkpoints = new CheckpointMemory();
      checkpoints.begin(engines.get(id));
      checkpoints.finish();
      // Once from the index entries, and once from the records.
      checkpoints.restore(newEngine(id), reader);
      engines.put(id, checkpoints.restore(newEngine(id), reader));
    }
    history.stop();
    openHistory();
  }

  Hits search(int id, Search search) {
    return await(history.search(id, engines.get(id).position(), search));
  }

  private static <T> T await(CompletionStage<T> result) {
    return result.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
  }

  @Override
  public void close() {
    history.stop();
  }
}
