package io.skep.gateway.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Answer.InstanceImported;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.operation.transfer.ImportCommand.ImportInstance;
import io.skep.domain.engine.operation.transfer.ImportId;
import io.skep.domain.engine.operation.transfer.ImportOptions;
import io.skep.domain.engine.operation.transfer.ImportStatus;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.out.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ImportRunTest {
  private static final int COUNT = 1_000;

  private final Deque<Runnable> answers = new ArrayDeque<>();
  private int sent;

  @Test
  void shouldKeepTheOrderAndSlowDownForABusyPartition() {
    // given
    var results =
        start(
            (command, _, _, listener) -> {
              if (answers.size() == 3)
                listener.onReply(new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "busy", -1));
              else answers.add(() -> listener.onReply(imported(command)));
            });

    // when
    while (!answers.isEmpty()) answers.removeLast().run();

    // then
    assertEquals(
        LongStream.range(0, COUNT).boxed().toList(),
        results.resultNow().stream().map(InstanceImported::processInstanceKey).toList());
  }

  @Test
  void shouldNotRecurseWhenAnswersComeAtOnce() {
    var results =
        start(
            (command, _, _, listener) -> {
              assertTrue(StackWalker.getInstance().walk(frames -> frames.count()) < 500);
              listener.onReply(imported(command));
            });
    assertEquals(COUNT, results.resultNow().size());
  }

  @Test
  void shouldSendNoMoreOnceTheClusterHasNotAnswered() {
    // given
    var results =
        start(
            (_, _, _, listener) -> {
              sent++;
              answers.add(
                  () -> listener.onReply(new Reply.Refused(Reply.Reason.TIMEOUT, "late", -1)));
            });

    // when
    while (!answers.isEmpty()) answers.remove().run();

    // then
    assertEquals(ImportRun.MOST_AT_ONCE, sent);
    assertEquals(
        List.of(ImportStatus.FAILED),
        results.resultNow().stream().map(InstanceImported::status).distinct().toList());
  }

  private static CompletableFuture<List<InstanceImported>> start(CommandGateway commands) {
    List<JsonObject> instances =
        LongStream.range(0, COUNT)
            .mapToObj(id -> JsonObject.parse("{\"id\":%d}".formatted(id).getBytes(UTF_8)))
            .toList();
    return new ImportRun(commands, Caller.ANYBODY, TenantScope.OFF)
        .start(instances, ImportOptions.USUAL)
        .toCompletableFuture();
  }

  /// With its id for a key.
  private static Reply imported(PartitionRequest request) {
    var command = (ImportInstance) ((Command) request).itself();
    long key = Long.parseLong(ImportId.of(command.instance()).id());
    return new Reply.Answered(
        new InstanceImported(ImportStatus.IMPORTED, key, List.of(), List.of(), List.of()));
  }
}
