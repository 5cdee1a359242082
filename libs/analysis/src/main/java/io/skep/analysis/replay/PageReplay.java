package io.skep.analysis.replay;

import static io.skep.analysis.past.HistoryReader.number;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.past.Past;
import io.skep.analysis.past.PastReader;
import io.skep.analysis.scenario.StepFailure;
import io.skep.domain.engine.Tenants;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.port.in.query.InstanceReplays.Paths;
import io.skep.port.in.query.InstanceReplays.Request;
import io.skep.port.in.query.InstanceReplays.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Answers one request. It holds the history of one batch of instances at a time.
final class PageReplay {
  /// No further batch is read after this time.
  private static final Duration USUAL_TIME = Duration.ofSeconds(3);

  /// No further instance is started after this time.
  private static final Duration MAX_TIME = Duration.ofSeconds(15);

  private static final int BATCH = 200;
  private static final List<Order> LATEST_FIRST =
      List.of(new Order(ProcessInstanceFields.END_DATE, true));
  private static final Pattern CURSOR = Pattern.compile("(\\d{1,18})-(\\d{1,19})");

  /// An ID in the paths of a group, and its text in the response.
  private static final int PATH_ID_BYTES = 100;

  private final Share memory;
  private final Share results;
  private final HistoryReader history;
  private final GivenStubs stubs;
  private final Request request;
  private final ChangedFiles files;

  /// The parts of the files that replace nothing. Only an ID from an expression can reach them.
  private final List<ChangedFiles> strays;

  private final String processId;
  private final ModelLibrary library;
  private final Groups groups = new Groups();

  private final long startNanos = System.nanoTime();

  PageReplay(HistoryReader history, ProcessReader reader, Request request) {
    memory = history.memory();
    results = memory.part();
    this.history = history;
    stubs = new GivenStubs(request.workers(), request.mocks());
    this.request = request;
    String tenantId = requireNonNullElse(request.tenantId(), Tenants.DEFAULT);
    files = ChangedFiles.read(request.files(), reader, history, tenantId);
    processId = request.processId() != null ? request.processId() : files.onlyProcessId();
    library = new ModelLibrary(history, reader, files);
    requireReplacement();
    strays = files.uncalled(processId).stream().filter(file -> !isDeployed(file)).toList();
  }

  /// A copy with a new ID replaces nothing, so every instance would have the same outcome.
  private void requireReplacement() {
    if (files.processIds().contains(processId) || isDeployed(files)) return;
    throw ChangedFiles.invalid(
        "Expected the files to replace '%s' or something that it calls, but none of their processes and decisions is deployed or visible to you: %s. Keep the ID of the process or decision that you change"
            .formatted(processId, String.join(", ", files.ids())));
  }

  private boolean isDeployed(ChangedFiles some) {
    return isDeployed(
            Entity.PROCESS_DEFINITION,
            ProcessDefinitionFields.PROCESS_DEFINITION_ID,
            ProcessDefinitionFields.TENANT_ID,
            some.processIds())
        || isDeployed(
            Entity.DECISION_DEFINITION,
            DecisionDefinitionFields.DECISION_DEFINITION_ID,
            DecisionDefinitionFields.TENANT_ID,
            some.decisionIds());
  }

  private boolean isDeployed(
      Entity entity, TypedField<String> id, TypedField<String> tenant, List<String> ids) {
    if (ids.isEmpty()) return false;
    var all = new ArrayList<Condition>(List.of(id.in(ids)));
    if (request.tenantId() != null) all.add(tenant.equalTo(request.tenantId()));
    return !history.first(entity, new Condition.All(all), 1).isEmpty();
  }

  Result run() {
    Hits found =
        history.search(
            new Search(
                Entity.PROCESS_INSTANCE,
                condition(),
                LATEST_FIRST,
                new Page(request.limit() + 1, 0, cursorOf(request.after()), null),
                true));
    List<Hit> instances = found.hits().subList(0, Math.min(request.limit(), found.hits().size()));
    int done = 0;
    for (int size = BATCH; done < instances.size() && (done == 0 || !isOver(USUAL_TIME)); ) {
      List<Hit> batch = instances.subList(done, Math.min(instances.size(), done + size));
      int replayed = replay(batch);
      if (replayed == 0) size = batch.size() / 2;
      done += replayed;
    }
    boolean hasMore = done > 0 && (done < found.hits().size() || found.isCut());
    return new Result(processId, groups.sorted(), hasMore ? textOf(instances.get(done - 1)) : null);
  }

  /// A page also ends early if its results leave too little memory for further instances.
  private boolean isOver(Duration time) {
    return System.nanoTime() - startNanos > time.toNanos()
        || results.bytes() > memory.limitBytes() / 8;
  }

  private Condition condition() {
    var all = new ArrayList<Condition>();
    all.add(ProcessInstanceFields.PROCESS_DEFINITION_ID.equalTo(processId));
    all.add(
        ProcessInstanceFields.END_DATE.compare(Operator.GREATER_OR_EQUAL, request.endedFromMs()));
    all.add(ProcessInstanceFields.END_DATE.compare(Operator.LESS, request.endedBeforeMs()));
    if (request.version() != 0)
      all.add(ProcessInstanceFields.PROCESS_DEFINITION_VERSION.equalTo((long) request.version()));
    if (request.tenantId() != null)
      all.add(ProcessInstanceFields.TENANT_ID.equalTo(request.tenantId()));
    if (!request.instanceKeys().isEmpty())
      all.add(ProcessInstanceFields.PROCESS_INSTANCE_KEY.in(request.instanceKeys()));
    return new Condition.All(all);
  }

  /// @return how many instances were replayed; 0 if the batch has to be divided
  private int replay(List<Hit> batch) {
    try (Share ofBatch = memory.part()) {
      List<Past> pasts = PastReader.whole(history, batch, ofBatch);
      int count = 0;
      do replay(pasts.get(count++));
      while (count < pasts.size() && !isOver(MAX_TIME));
      return count;
    } catch (NotReplayable e) {
      if (batch.size() > 1) return 0;
      skip(batch.getFirst().id(), e);
      return 1;
    }
  }

  private void replay(Past past) {
    long key = past.instance().id();
    try (var allowance = Allowance.fromNow(history.scope().masked(), memory)) {
      ModelSet changed = library.changedOf(past);
      Recording recording =
          Recording.of(past, library, allowance, library.clusterVariablesFor(past), null);
      Playback.Result replay =
          Playback.of(
              recording, changed, stubs.of(recording, () -> library.namesFor(past)), allowance);
      Comparison comparison =
          Comparison.of(recording, replay, !stubs.isEmpty(), allowance.masked());
      List<ChangedFiles> unused =
          strays.stream().filter(part -> !replay.trace().uses(part)).toList();
      if (!replay.trace().uses(files)) comparison = comparison.withoutChange();
      else if (!unused.isEmpty()) comparison = comparison.withUnused(unused);
      String shownId = comparison.difference().processId();
      groups.add(
          key,
          comparison,
          () ->
              paths(
                  library.definitionKeyOf(past, shownId),
                  recording.trace().pathIn(shownId),
                  replay.trace().pathIn(shownId)));
    } catch (NotReplayable e) {
      skip(key, e);
    } catch (StepFailure e) {
      throw ChangedFiles.invalid(String.valueOf(e.getMessage()));
    }
    library.trim();
  }

  private Paths paths(long definitionKey, List<String> recorded, List<String> replayed) {
    if (!results.tryTake((long) PATH_ID_BYTES * (recorded.size() + replayed.size())))
      throw NotReplayable.tooLarge();
    return new Paths(definitionKey, recorded, replayed);
  }

  private void skip(long key, NotReplayable reason) {
    groups.add(key, Comparison.of(processId, reason), () -> Groups.NO_PATHS);
  }

  private static String textOf(Hit instance) {
    return number(ProcessInstanceFields.END_DATE, instance) + "-" + instance.id();
  }

  private static @Nullable Cursor cursorOf(@Nullable String text) {
    if (text == null) return null;
    Matcher parts = CURSOR.matcher(text);
    long key = parts.matches() ? Long.parseUnsignedLong(parts.group(2)) : -1;
    if (key < 0)
      throw ChangedFiles.invalid("Expected 'after' to be the endCursor of a replay, but it is not");
    return new Cursor(List.of(Long.parseLong(parts.group(1))), key);
  }
}
