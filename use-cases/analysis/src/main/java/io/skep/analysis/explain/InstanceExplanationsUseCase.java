package io.skep.analysis.explain;

import io.skep.analysis.explain.Slot.Phase;
import io.skep.analysis.memory.AnalysisMemory;
import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.ElementRun;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.past.Past;
import io.skep.analysis.replay.PastEvaluations;
import io.skep.domain.engine.Rejection;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.SyntaxMessages;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.InstanceExplanations;
import io.skep.port.in.query.InstanceExplanations.Evaluated;
import io.skep.port.in.query.InstanceExplanations.ExplainedElement;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Computes each explanation on a thread of its own, a few at a time.
@Singleton
final class InstanceExplanationsUseCase implements InstanceExplanations {
  private static final int MAX_RUNNING = 2;
  private static final int MAX_WAITING = 100;
  private static final int MAX_ELEMENTS = 200;

  private final Queries queries;
  private final Provider<ProcessReader> language;
  private final AnalysisMemory memory;
  private final Semaphore admitted = new Semaphore(MAX_RUNNING + MAX_WAITING);
  private final Semaphore running = new Semaphore(MAX_RUNNING, true);

  @Inject
  InstanceExplanationsUseCase(
      Queries queries, Provider<ProcessReader> language, AnalysisMemory memory) {
    this.memory = memory;
    this.queries = queries;
    this.language = language;
  }

  @Override
  public CompletionStage<Explanation> explain(
      TenantScope scope, long processInstanceKey, long elementInstanceKey) {
    return compute(
        share -> {
          InstanceView view = view(scope, processInstanceKey, elementInstanceKey, share);
          List<ElementRun> runs =
              elementInstanceKey == 0
                  ? worthExplaining(view)
                  : List.of(view.past().run(elementInstanceKey));
          var values = new Values(view);
          PastEvaluations engine =
              runs.isEmpty()
                  ? PastEvaluations.NONE
                  : PastEvaluations.of(view.reader(), view.models().library, view.past());
          var elements = new ArrayList<ExplainedElement>();
          for (ElementRun run : runs) {
            if (elements.size() == MAX_ELEMENTS || values.isSpent()) break;
            elements.add(new ElementExplainer(view, values, language.get(), engine, run).explain());
          }
          elements.sort(Comparator.comparingLong(ExplainedElement::elementInstanceKey));
          boolean isPartial = elementInstanceKey == 0 && view.past().isPartial();
          return new Explanation(elements, isPartial || elements.size() < runs.size());
        });
  }

  /// Those with an incident first, and then the latest.
  private static List<ElementRun> worthExplaining(InstanceView view) {
    Set<Long> stopped =
        view.past().incidents().stream()
            .filter(Past::isActive)
            .map(Past::elementKeyOf)
            .collect(Collectors.toSet());
    return view.past().runs().descendingMap().values().stream()
        .filter(
            run ->
                stopped.contains(run.key())
                    || !ElementExplainer.slotsOf(view.models(), run).stream()
                        .allMatch(Slot::isStatic))
        .sorted(Comparator.comparing(run -> !stopped.contains(run.key())))
        .toList();
  }

  @Override
  public CompletionStage<List<Step>> steps(TenantScope scope, long processInstanceKey) {
    return compute(share -> view(scope, processInstanceKey, processInstanceKey, share).steps());
  }

  @Override
  public CompletionStage<Evaluated> evaluate(
      TenantScope scope,
      long processInstanceKey,
      long elementInstanceKey,
      int step,
      String expression) {
    long scopeKey = elementInstanceKey == 0 ? processInstanceKey : elementInstanceKey;
    return compute(
        share -> {
          InstanceView view = view(scope, processInstanceKey, scopeKey, share);
          ElementRun run = view.past().run(scopeKey);
          Moment at = step < 0 ? view.timeline().end(run) : momentOf(view, step);
          PastScope.Budget budget = new Values(view);
          var past =
              new PastScope(
                  budget,
                  view.timeline().visible(run, value -> at == null || !at.isBefore(value.since())),
                  at == null ? view.timeline().lastMs() : at.timeMs(),
                  view.features().of(run, at));
          return past.evaluate(
              new Slot(Phase.START, "Expression", parse(expression), Expected.ANYTHING, "", null),
              null);
        });
  }

  private static Moment momentOf(InstanceView view, int step) {
    List<Moment> moments = view.moments();
    if (step < moments.size()) return moments.get(step);
    throw new QueryRejectedException(
        Rejection.Reason.INVALID_ARGUMENT,
        "Expected a step from 0 to %d, but got %d".formatted(moments.size() - 1, step));
  }

  private Expression parse(String expression) {
    String text = expression.strip();
    try {
      return language.get().readExpression(text.startsWith("=") ? text : "=" + text);
    } catch (IllegalArgumentException e) {
      throw new QueryRejectedException(
          Rejection.Reason.INVALID_ARGUMENT,
          Reads.abbreviated(SyntaxMessages.explain(String.valueOf(e.getMessage()))));
    }
  }

  private InstanceView view(
      TenantScope scope, long processInstanceKey, long focusKey, Share share) {
    return InstanceView.read(
        new HistoryReader(queries, scope, share), language.get(), processInstanceKey, focusKey);
  }

  private <T> CompletionStage<T> compute(Function<Share, T> work) {
    if (!admitted.tryAcquire())
      return CompletableFuture.failedStage(
          AnalysisMemory.busy("Too many explanations are being computed"));
    return CompletableFuture.supplyAsync(
        () -> {
          running.acquireUninterruptibly();
          try (Share share = memory.open()) {
            return work.apply(share);
          } catch (NotReplayable _) {
            throw new QueryRejectedException(
                Rejection.Reason.INVALID_STATE,
                "Expected at most %d elements, variables and changes each, and less if memory is short, but the process instance is too large for this view. A higher SKEP_MEMORY may help"
                    .formatted(HistoryReader.MAX_ITEMS));
          } finally {
            running.release();
            admitted.release();
          }
        },
        Thread::startVirtualThread);
  }
}
