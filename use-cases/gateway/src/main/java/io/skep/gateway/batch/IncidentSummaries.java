package io.skep.gateway.batch;

import static io.skep.port.in.query.IncidentSummary.MAX_LISTED;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.note.NoteFields;
import io.skep.domain.view.note.NoteType;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.IncidentSummary;
import io.skep.port.in.query.IncidentSummary.Element;
import io.skep.port.in.query.IncidentSummary.Note;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Scan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts selected incidents by element, and collects their notes. It reads them by their keys, so
/// the summary is about exactly the selection.
final class IncidentSummaries {
  private static final int KEYS_AT_ONCE = 1_000;

  private final Queries queries;
  private final TenantScope scope;
  private final Map<List<String>, Element> elements = new LinkedHashMap<>();
  private final Set<Long> elementInstanceKeys = new HashSet<>();
  private final List<Note> ofIncidents = new ArrayList<>();
  private final List<Note> ofInstances = new ArrayList<>();
  private int noteCount;
  private @Nullable Long lastCreationMs;

  private IncidentSummaries(Queries queries, TenantScope scope) {
    this.queries = queries;
    this.scope = scope;
  }

  static CompletionStage<IncidentSummary> of(
      Queries queries, TenantScope scope, List<BatchItem> incidents) {
    var sum = new IncidentSummaries(queries, scope);
    List<Long> keys = incidents.stream().map(BatchItem::key).toList();
    List<Long> instanceKeys =
        incidents.stream().map(BatchItem::processInstanceKey).distinct().toList();
    return sum.read(Entity.INCIDENT, keys, IncidentFields.INCIDENT_KEY::in, sum::addIncident)
        .thenCompose(
            _ ->
                sum.read(
                    Entity.NOTE, instanceKeys, NoteFields.PROCESS_INSTANCE_KEY::in, sum::addNote))
        .thenApply(_ -> sum.summary(incidents));
  }

  private CompletionStage<Void> read(
      Entity entity, List<Long> keys, Function<List<Long>, Condition> among, Consumer<Hit> add) {
    CompletionStage<Void> done = completedFuture(null);
    for (int from = 0; from < keys.size(); from += KEYS_AT_ONCE) {
      Condition some = among.apply(keys.subList(from, Math.min(keys.size(), from + KEYS_AT_ONCE)));
      done =
          done.thenCompose(
              _ ->
                  Scan.of(queries, scope, entity, some)
                      .forEachPage(
                          hits -> {
                            hits.forEach(add);
                            return completedFuture(null);
                          }));
    }
    return done;
  }

  private void addIncident(Hit incident) {
    String tenantId = text(IncidentFields.TENANT_ID, incident);
    String processId = text(IncidentFields.PROCESS_DEFINITION_ID, incident);
    String id = text(IncidentFields.ELEMENT_ID, incident);
    String name = text(IncidentFields.ELEMENT_NAME, incident);
    elements.merge(
        List.of(tenantId, processId, id),
        new Element(tenantId, processId, id, name, 1),
        (before, _) -> new Element(tenantId, processId, id, name, before.count() + 1));
    Long elementInstanceKey = IncidentFields.ELEMENT_INSTANCE_KEY.of(incident);
    if (elementInstanceKey != null) elementInstanceKeys.add(elementInstanceKey);
    Long ms = IncidentFields.CREATION_TIME.of(incident);
    if (ms != null && (lastCreationMs == null || ms > lastCreationMs)) lastCreationMs = ms;
  }

  /// A retry that fails raises a new incident, to which the notes on the former one still apply.
  private void addNote(Hit note) {
    NoteType type = NoteFields.TYPE.of(note);
    boolean isOfIncident =
        type == NoteType.INCIDENT
            && elementInstanceKeys.contains(NoteFields.ELEMENT_INSTANCE_KEY.of(note));
    if (!isOfIncident && type != NoteType.PROCESS_INSTANCE) return;
    noteCount++;
    List<Note> listed = isOfIncident ? ofIncidents : ofInstances;
    if (listed.size() < MAX_LISTED)
      listed.add(
          new Note(
              requireNonNull(NoteFields.PROCESS_INSTANCE_KEY.of(note)),
              NoteFields.ELEMENT_ID.of(note),
              NoteFields.AUTHOR.of(note),
              text(NoteFields.TEXT, note)));
  }

  private IncidentSummary summary(List<BatchItem> incidents) {
    return new IncidentSummary(
        incidents.size(),
        IncidentSummary.fingerprintOf(incidents),
        lastCreationMs,
        elements.values().stream()
            .sorted(Comparator.comparingInt(Element::count).reversed())
            .limit(MAX_LISTED)
            .toList(),
        noteCount,
        Stream.concat(ofIncidents.stream(), ofInstances.stream()).limit(MAX_LISTED).toList());
  }

  private static String text(TypedField<String> field, Hit hit) {
    return requireNonNullElse(field.of(hit), "");
  }
}
