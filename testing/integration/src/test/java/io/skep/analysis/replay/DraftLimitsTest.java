package io.skep.analysis.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.analysis.check.CheckReport;
import io.skep.analysis.check.ModelCheck;
import io.skep.analysis.check.Rule;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.TenantScope;
import io.skep.port.in.draft.DraftFiles;
import io.skep.port.out.history.Cancellation;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks of costly drafts on a broker with little free memory.
@Tag("slow")
@Tag("analysis")
class DraftLimitsTest {
  private Production production;

  @BeforeEach
  void start(@TempDir Path directory) {
    production = new Production(directory);
    production.heapBytes = 68L << 20;
    production.usedHeapBytes = 60L << 20;
  }

  @AfterEach
  void stop() {
    production.close();
  }

  private static Resource model(String content) {
    return Production.file(
        "p.bpmn",
        "<definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' targetNamespace='t'><process id='p' isExecutable='true'>%s</process></definitions>"
            .formatted(content));
  }

  private static String flow(String from, String to, String condition) {
    return "<sequenceFlow id='%s-%s' sourceRef='%s' targetRef='%s'>%s</sequenceFlow>"
        .formatted(
            from,
            to,
            from,
            to,
            condition.isEmpty()
                ? ""
                : "<conditionExpression>=" + condition + "</conditionExpression>");
  }

  /// Parallel timers, which can fire in any order.
  private static Resource timers(int count) {
    var content =
        new StringBuilder("<startEvent id='s'/><parallelGateway id='g'/>" + flow("s", "g", ""));
    for (int i = 0; i < count; i++)
      content
          .append(
              "<intermediateCatchEvent id='t%d'><timerEventDefinition><timeDuration>PT1S</timeDuration></timerEventDefinition></intermediateCatchEvent>"
                  .formatted(i))
          .append(flow("g", "t" + i, ""));
    return model(content.toString());
  }

  private <T> T compute(TenantScope scope, Resource file, Function<Draft, T> work) {
    var files = new DraftFiles(List.of(file), Tenants.DEFAULT);
    return production.drafts.compute(scope, files, work).toCompletableFuture().join();
  }

  private CheckReport check(Resource file) {
    return compute(TenantScope.OFF, file, draft -> check(draft, draft));
  }

  private static CheckReport check(Draft draft, Sandbox.Room room) {
    var setting = new ModelCheck.Setting(room, null, null);
    return ModelCheck.run(draft.files(), draft.reader(), ModelCheck.DEFAULT_MAX_STEPS, setting);
  }

  @Test
  void shouldEndAHugeSearchAsIncompleteAndGiveItsMemoryBack() {
    CheckReport report = check(timers(400));

    assertEquals(
        "it needs more memory than a replay may use", report.searches().getFirst().stoppedEarly());
    assertTrue(check(timers(3)).searches().getFirst().isComplete());
  }

  @Test
  void shouldLimitTheExpressionsThatAreEvaluatedWhileAFileIsRead() {
    Resource large =
        timerStarts(
            1, "if count(for i in 1..60000 return string(i)) > 0 then \"R/PT1S\" else null");
    assertTrue(check(large).hasErrors());

    production.heapBytes = 740L << 20;

    assertFalse(check(large).hasErrors());
  }

  @Test
  void shouldStopReadingAFileWhenTheClientLeaves() {
    var gone = new Cancellation();
    Resource file = timerStarts(3, "\"R/PT1S\"");

    var failure =
        assertThrows(
            CompletionException.class,
            () ->
                compute(
                    TenantScope.OFF.until(gone),
                    file,
                    draft -> {
                      gone.cancel();
                      return draft.reader().read(file.name(), file.content());
                    }));

    assertInstanceOf(QueryRejectedException.class, failure.getCause());
  }

  private static Resource timerStarts(int count, String cycle) {
    var content = new StringBuilder();
    for (int i = 0; i < count; i++)
      content.append(
          "<startEvent id='s%d'><timerEventDefinition><timeCycle>=%s</timeCycle></timerEventDefinition></startEvent>"
              .formatted(i, cycle));
    return model(content.toString());
  }

  /// The deadline ends a search in the same way, so it may do so at any point.
  @Test
  void shouldReportAnIncompleteSearchWheneverTheClientLeaves() {
    Resource deadlock =
        model(
            "<startEvent id='s'/><exclusiveGateway id='x'/><task id='a'/><task id='b'/><parallelGateway id='j'/>"
                + flow("s", "x", "")
                + flow("x", "a", "n > 1")
                + flow("x", "b", "1 >= n")
                + flow("a", "j", "")
                + flow("b", "j", ""));
    int incomplete = 0;
    for (int calls = 1; ; calls++) {
      var gone = new Cancellation();
      var left = new AtomicInteger(calls);
      CheckReport report;
      try {
        report =
            compute(
                TenantScope.OFF.until(gone),
                deadlock,
                draft -> check(draft, cancelling(draft, left, gone)));
      } catch (CompletionException duringDeployment) {
        assertInstanceOf(QueryRejectedException.class, duringDeployment.getCause());
        continue;
      }
      assertFalse(report.findings().stream().anyMatch(each -> each.rule() != Rule.DEADLOCK));
      assertEquals(
          gone.isCancelled() ? "the request was canceled" : "",
          report.searches().getFirst().stoppedEarly());
      if (gone.isCancelled()) incomplete++;
      else {
        assertEquals(1, report.findings().size());
        break;
      }
    }
    assertTrue(incomplete > 10, "only " + incomplete);
  }

  private static Sandbox.Room cancelling(Draft draft, AtomicInteger calls, Cancellation gone) {
    return new Sandbox.Room() {
      @Override
      public HeapLimits limits() {
        return draft.limits();
      }

      @Override
      public void take(long bytes) {
        if (calls.decrementAndGet() == 0) gone.cancel();
        draft.take(bytes);
      }

      @Override
      public RuntimeException tooLarge() {
        return draft.tooLarge();
      }
    };
  }
}
