package io.skep.analysis.replay;

import static io.skep.analysis.past.HistoryReader.number;
import static java.util.Objects.requireNonNullElse;

import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.past.Past;
import io.skep.analysis.past.PastReader;
import io.skep.analysis.replay.DefaultVersions.Kind;
import io.skep.analysis.replay.ModelChanges.Place;
import io.skep.analysis.scenario.Scenario.Environment;
import io.skep.analysis.scenario.StepFailure;
import io.skep.domain.engine.Tenants;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.port.in.query.InstanceReplays.Answer;
import io.skep.port.in.query.InstanceReplays.Awaited;
import io.skep.port.in.query.InstanceReplays.Change;
import io.skep.port.in.query.InstanceReplays.DistinctDifference;
import io.skep.port.in.query.InstanceReplays.PartKind;
import io.skep.port.in.query.InstanceReplays.Paths;
import io.skep.port.in.query.InstanceReplays.Request;
import io.skep.port.in.query.InstanceReplays.Result;
import io.skep.port.in.query.InstanceReplays.UnrecordedInput;
import io.skep.port.in.query.InstanceReplays.UnusedModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  private final Share memory;
  private final Share results;
  private final HistoryReader history;
  private final GivenStubs stubs;
  private final Map<Awaited, Answer> answers = new HashMap<>();
  private final Request request;
  private final ChangedFiles files;

  private final ProcessReader reader;
  private final String processId;
  private final ModelLibrary library;
  private final Acceptances acceptances;
  private final NewModels newModels;
  private final Groups groups;

  /// The processes, decisions and forms in the files.
  private final Set<Place> given = new HashSet<>();

  /// Those that an instance has used.
  private final Set<Place> used = new HashSet<>();

  private final Map<String, ModelChanges> changesByTenant = new HashMap<>();

  /// How many instances have reached each change.
  private final Map<Change, Integer> reached = new LinkedHashMap<>();

  private final Map<Answers.Use, UnrecordedInput> unrecorded = new LinkedHashMap<>();

  private long startNanos;

  PageReplay(HistoryReader history, ProcessReader reader, Request request) {
    memory = history.memory();
    results = memory.part();
    this.history = history;
    stubs = new GivenStubs(request.workers(), request.mocks());
    request.answers().forEach(answer -> answers.put(answer.input(), answer));
    this.request = request;
    String tenantId = requireNonNullElse(request.tenantId(), Tenants.DEFAULT);
    files = ChangedFiles.read(request.files(), reader, history, tenantId);
    processId = request.processId() != null ? request.processId() : files.onlyProcessId();
    library = new ModelLibrary(history, reader, files);
    this.reader = reader;
    groups = new Groups(results);
    acceptances = new Acceptances(request.accepted());
    var defaults = new DefaultVersions(history, request.tenantId());
    requireReplacement(defaults);
    newModels = new NewModels(files, processId, defaults, reader, acceptances);
    files.processIds().forEach(id -> given.add(Place.ofModel(PartKind.PROCESS, id)));
    files.decisionIds().forEach(id -> given.add(Place.ofModel(PartKind.DECISION, id)));
    files.forms().keySet().forEach(id -> given.add(Place.ofModel(PartKind.FORM, id)));
  }

  /// A copy with a new ID replaces nothing, so every instance would have the same outcome.
  private void requireReplacement(DefaultVersions defaults) {
    Set<String> formIds = files.forms().keySet();
    if (files.processIds().contains(processId)
        || defaults.isDeployed(Kind.PROCESS, files.processIds())
        || defaults.isDeployed(Kind.DECISION, files.decisionIds())
        || defaults.isDeployed(Kind.FORM, formIds)) return;
    var ids = new ArrayList<>(files.ids());
    ids.addAll(formIds);
    throw ChangedFiles.invalid(
        "Expected the files to replace '%s' or something that it uses, but none of their processes, decisions and forms is deployed or visible to you: %s. Keep the ID of the model that you change"
            .formatted(processId, String.join(", ", ids)));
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
    startNanos = System.nanoTime();
    int done = 0;
    for (int size = BATCH; done < instances.size() && (done == 0 || !isOver(USUAL_TIME)); ) {
      List<Hit> batch = instances.subList(done, Math.min(instances.size(), done + size));
      int replayed = replay(batch);
      if (replayed == 0) size = batch.size() / 2;
      done += replayed;
    }
    boolean hasMore = done > 0 && (done < found.hits().size() || found.isCut());
    var changes = new ArrayList<Change>();
    reached.forEach((change, count) -> changes.add(change.withCount(count)));
    List<DistinctDifference> differences = groups.differences(acceptances);
    return new Result(
        processId,
        groups.byFirstDifference(),
        differences,
        changes,
        List.copyOf(unrecorded.values()),
        newModels.unusedIn(used),
        acceptances.unused(),
        hasMore ? textOf(instances.get(done - 1)) : null);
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
      groups.skip(batch.getFirst().id(), processId, e);
      return 1;
    }
  }

  private void replay(Past past) {
    try (var allowance = Allowance.fromNow(history.scope().masked(), memory)) {
      compare(past, allowance);
    } catch (NotReplayable e) {
      groups.skip(past.instance().id(), processId, e);
    } catch (StepFailure e) {
      throw ChangedFiles.invalid(String.valueOf(e.getMessage()));
    }
    library.trim();
  }

  private void compare(Past past, Allowance allowance) {
    var models =
        new Runs.Models(
            library.originalOf(past), library.defaultsOf(past), library.changedOf(past));
    ModelChanges changes = changesIn(ModelLibrary.tenantOf(past));
    Recording recording =
        Recording.of(past, library, allowance, library.clusterVariablesFor(past), null);
    Environment environment = stubs.of(recording, () -> library.namesFor(past));
    Runs runs = Runs.of(recording, models, environment, answers, history, allowance);
    Trace before = runs.before().trace();
    Trace after = runs.after().trace();
    var labels = new ElementLabels(processId, changes::labelsIn);
    List<UnrecordedInput> needed =
        runs.unrecorded().stream().map(use -> counted(use, labels)).toList();
    Comparison comparison =
        Comparison.of(
            labels,
            runs.before(),
            runs.after(),
            changes.settingsIn(labels, before, after),
            !stubs.isEmpty() || !answers.isEmpty(),
            allowance.masked());
    Set<Place> places = changes.placesIn(after, models.changed());
    List<Change> tested =
        changes.reached(changes.placesIn(before, models.defaults()), places, runs);
    places.retainAll(given);
    List<UnusedModel> unused = newModels.unusedIn(places);
    if (places.isEmpty()) comparison = comparison.withoutChange();
    else if (!unused.isEmpty()) comparison = comparison.withUnused(unused);
    groups.add(
        past.instance().id(),
        comparison,
        id ->
            new Paths(
                library.definitionKeyIn(models.defaults(), id),
                before.pathIn(id),
                after.pathIn(id)));
    used.addAll(places);
    tested.forEach(change -> reached.merge(change, 1, Integer::sum));
    needed.forEach(each -> unrecorded.put(new Answers.Use(each.input(), each.source()), each));
  }

  /// With one more instance than so far.
  private UnrecordedInput counted(Answers.Use use, ElementLabels labels) {
    UnrecordedInput known = unrecorded.get(use);
    Awaited input = use.input();
    String name = labels.plain(input.processId(), input.elementId());
    return new UnrecordedInput(input, name, use.source(), known == null ? 1 : known.count() + 1);
  }

  private ModelChanges changesIn(String tenantId) {
    ModelChanges changes = changesByTenant.get(tenantId);
    if (changes != null) return changes;
    Share own = memory.part();
    try {
      changes = new ModelChanges(files, new DefaultVersions(history, tenantId), reader, own);
    } catch (NotReplayable e) {
      own.close();
      throw e;
    }
    changesByTenant.put(tenantId, changes);
    changes.all().forEach(change -> reached.putIfAbsent(change, 0));
    return changes;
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
