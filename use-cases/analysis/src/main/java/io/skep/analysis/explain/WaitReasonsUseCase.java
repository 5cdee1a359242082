package io.skep.analysis.explain;

import static java.util.Objects.requireNonNull;

import io.skep.analysis.memory.AnalysisMemory;
import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.HistoryReader;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.WaitReason;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.JobTypeReads;
import io.skep.port.in.query.JobTypeReads.Overview;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.WaitReasons;
import io.skep.port.out.Clock;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Computes each report on a thread of its own. A report is small, so it does not queue behind
/// explanations.
final class WaitReasonsUseCase implements WaitReasons {
  private static final Overview NO_CONTROLS = new Overview(List.of(), List.of(), false);

  /// The controls are on partition 1, whose failure must not hide the instances of the others.
  private static final long CONTROLS_TIMEOUT_MS = 3_000;

  private final Queries queries;
  private final JobTypeReads jobTypes;
  private final Provider<ProcessReader> language;
  private final AnalysisMemory memory;
  private final Clock clock;

  @Inject
  WaitReasonsUseCase(
      Queries queries,
      JobTypeReads jobTypes,
      Provider<ProcessReader> language,
      AnalysisMemory memory,
      Clock clock) {
    this.queries = queries;
    this.jobTypes = jobTypes;
    this.language = language;
    this.memory = memory;
    this.clock = clock;
  }

  @Override
  public CompletionStage<Report> of(
      TenantScope scope,
      long processInstanceKey,
      List<Long> elementInstanceKeys,
      boolean withJobControls) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (Share share = memory.open()) {
            var reader = new HistoryReader(queries, scope, share);
            Hit instance = reader.one(Entity.PROCESS_INSTANCE, processInstanceKey);
            if (ProcessInstanceFields.END_DATE.of(instance) != null)
              return new Report(List.of(), false);
            WaitReason restraint = restraintOf(instance);
            var jobs =
                new JobWaits(
                    clock.nowMs(),
                    WaitReason.PROCESS_PAUSED.equals(restraint),
                    () -> withJobControls ? controls(scope) : NO_CONTROLS);
            ModelDescription model = modelOf(instance, reader);
            return new InstanceWaits(reader, instance, elementInstanceKeys)
                .report(
                    jobs, new AttachedEvents(model, instance), new Joins(model, reader), restraint);
          }
        },
        Thread::startVirtualThread);
  }

  /// `null` if the caller may not read it.
  private @Nullable ModelDescription modelOf(Hit instance, HistoryReader reader) {
    long key = requireNonNull(ProcessInstanceFields.PROCESS_DEFINITION_KEY.of(instance));
    Hit definition = reader.find(Entity.PROCESS_DEFINITION, key);
    String xml = definition == null ? null : ProcessDefinitionFields.XML.of(definition);
    return xml == null ? null : language.get().describe(xml);
  }

  @Override
  public CompletionStage<Report> at(
      TenantScope scope, long processInstanceKey, List<Long> elementInstanceKeys, long atMs) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (Share share = memory.open()) {
            var reader = new HistoryReader(queries, scope, share);
            long key = reader.one(Entity.PROCESS_INSTANCE, processInstanceKey).id();
            return new PastWaits(reader, key, elementInstanceKeys, atMs).report();
          }
        },
        Thread::startVirtualThread);
  }

  private @Nullable WaitReason restraintOf(Hit instance) {
    var process =
        new ProcessName(
            requireNonNull(ProcessInstanceFields.TENANT_ID.of(instance)),
            requireNonNull(ProcessInstanceFields.PROCESS_DEFINITION_ID.of(instance)));
    return jobTypes
        .restraintOf(process, Routing.ofKey(instance.id()))
        .toCompletableFuture()
        .join()
        .orElse(null);
  }

  private Overview controls(TenantScope scope) {
    return jobTypes
        .overview(scope)
        .exceptionally(_ -> NO_CONTROLS)
        .toCompletableFuture()
        .completeOnTimeout(NO_CONTROLS, CONTROLS_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .join();
  }
}
