package io.skep.domain.limit;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.TurnCause;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ScopeVariables;
import io.skep.domain.engine.process.decision.DecisionEvent.DecisionEvaluated;
import io.skep.domain.engine.process.deployment.DeploymentEvent.ProcessDeployed;
import io.skep.domain.engine.process.deployment.DeploymentEvent.VersionDeployed;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.ElementEvent.LifeEvent;
import io.skep.domain.engine.process.element.adhoc.AdHocCommand.Activity;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.engine.process.variable.VariableEvent.ItemUpdated;
import io.skep.domain.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Estimates the heap that commands and events use, in bytes: their texts, and the rows and tree
/// nodes that are built from them. The estimates decide when to refuse, wait or evict, but never
/// affect the engine's results. Nothing is allocated for a command without lists.
public final class Footprint {
  /// Below this size, a command or a turn is ordinary, and only their number is limited.
  public static final int ORDINARY_BYTES = 16 << 10;

  /// A text exists five times: as request, command, log entry, state and history row.
  private static final int COPIES = 5;

  /// A variable's name, value, event, record and row.
  private static final int VARIABLE_BYTES = 500;

  /// An element instance with its job, events and rows.
  private static final int ACTIVATION_BYTES = 2_000;

  /// A member of an imported instance: a variable, a fifth of an element, or only text in a value.
  private static final int IMPORTED_MEMBER_BYTES = 300;

  private static final int XML_ELEMENT_BYTES = 1_000;
  private static final int XML_ATTRIBUTE_BYTES = 100;
  private static final int TERM_BYTES = 200;

  /// An event with the small objects that it refers to.
  private static final int EVENT_BYTES = 100;

  /// A record with its event and context.
  public static final int RECORD_BYTES = 200;

  private static final int SEARCH_VALUE_BYTES = 200;

  /// The heap that an XML element retains in a parsed model.
  private static final int PARSED_ELEMENT_BYTES = 150;

  /// The rows and handles of a deployed file, on a few partitions.
  private static final int FILE_BYTES = 2_000;

  /// The size of a model and its file as a multiple of the file size, where counting is too slow.
  private static final int MODEL_COPIES = 3;

  private Footprint() {}

  /// Estimates a deployed file in memory, without its models.
  public static long ofFile(Resource file) {
    return FILE_BYTES + (long) file.content().length;
  }

  /// Estimates the parsed models of a BPMN or DMN file. Reads the whole file.
  public static long ofModels(Resource file) {
    var counts = new XmlCounts(file.content());
    return file.content().length
        + (long) PARSED_ELEMENT_BYTES * counts.elements
        + (long) TERM_BYTES / 2 * counts.terms;
  }

  /// Estimates the versions that a turn's events have deployed; 0 if there are none.
  public static long ofDeployed(List<Event> events) {
    var files = new DeployedFiles();
    for (int i = 0; i < events.size(); i++) files.add(events.get(i));
    return files.bytes;
  }

  /// Estimates the version that an event has deployed; 0 for other events.
  public static long ofDeployed(Event event) {
    if (event instanceof ProcessDeployed deployed)
      return MODEL_COPIES * ofFile(deployed.definition().deployed().resource());
    return event instanceof VersionDeployed deployed ? ofFile(deployed.resource().resource()) : 0;
  }

  /// Adds up deployed versions. Consecutive processes of one file share its content and its models.
  private static final class DeployedFiles {
    private byte @Nullable [] lastContent;
    private long bytes;

    void add(Event event) {
      if (!(event instanceof ProcessDeployed deployed)) {
        bytes += ofDeployed(event);
        return;
      }
      byte[] content = deployed.definition().deployed().resource().content();
      bytes += Arrays.equals(content, lastContent) ? FILE_BYTES : ofDeployed(event);
      lastContent = content;
    }
  }

  /// Estimates a client's command until it is answered; 0 if it has no variables or files.
  public static long of(Command command) {
    Command own = command.itself();
    return own.rules().heapBytes(own);
  }

  /// Estimates an expression, as text and parsed.
  public static long ofExpression(String expression) {
    return of(expression) + (long) TERM_BYTES * DeploymentLimits.termsOf(expression);
  }

  /// Estimates a search: its body as a tree, as conditions, on the wire and as a statement.
  public static long ofSearch(int bodyBytes, int jsonValues) {
    return (long) COPIES * bodyBytes + (long) SEARCH_VALUE_BYTES * jsonValues;
  }

  /// Estimates the heap that a turn's records retain while they are queued.
  public static long ofRecords(List<Record> records) {
    long bytes = (long) RECORD_BYTES * records.size();
    var files = new DeployedFiles();
    for (int i = 0; i < records.size(); i++) {
      Object content = records.get(i).content();
      if (content instanceof Command command) bytes += of(command) / COPIES;
      else if (content instanceof Assignment set && documentOf(set) != null)
        bytes += set.document().length(set.member());
      else if (content instanceof Event event) files.add(event);
    }
    return bytes + files.bytes;
  }

  /// Estimates the heap that a turn's events retain while they are queued.
  public static long ofEvents(List<Event> events) {
    long bytes = (long) EVENT_BYTES * events.size();
    var files = new DeployedFiles();
    JsonObject last = null;
    JsonObject lastLarge = JsonObject.empty();
    for (int i = 0; i < events.size(); i++) {
      Event event = events.get(i);
      // These are most events, and carry only numbers and references to the model.
      if (event instanceof LifeEvent) continue;
      JsonObject document = documentOf(event);
      if (document == null) files.add(event);
      if (document == null || isSame(document, last)) continue;
      // The instances that one activity calls share their large values.
      bytes += document.textLength() - document.bytesSharedWith(lastLarge);
      if (document.textLength() >= ORDINARY_BYTES) lastLarge = document;
      last = document;
    }
    return bytes + files.bytes;
  }

  /// Estimates the payloads that a turn's causes retain while they are queued. Events refer only to
  /// those that have changed a variable.
  public static long ofCauses(List<TurnCause> causes) {
    long bytes = 0;
    for (int i = 0; i < causes.size(); i++)
      if (causes.get(i) instanceof TurnCause.CommandRun run) bytes += of(run.command()) / COPIES;
    return bytes;
  }

  /// The variables that an event refers to, `null` if there are none of its own.
  private static @Nullable JsonObject documentOf(Event event) {
    // An updated item shares nearly all of its list with the one before.
    if (event instanceof Assignment assignment)
      return event instanceof ItemUpdated ? null : assignment.document();
    return event instanceof DecisionEvaluated evaluated ? evaluated.variables() : null;
  }

  @SuppressWarnings("ReferenceEquality") // Equal ones take their room twice.
  private static boolean isSame(JsonObject one, @Nullable JsonObject other) {
    return one == other;
  }

  /// Estimates the variables of a command.
  public static long of(JsonObject variables) {
    return (long) COPIES * variables.textLength() + (long) VARIABLE_BYTES * variables.size();
  }

  /// Estimates an imported instance. Counting colons approximates its members without parsing.
  public static long ofImport(byte[] text) {
    long members = 0;
    for (byte each : text) if (each == ':') members++;
    return (long) COPIES * text.length + IMPORTED_MEMBER_BYTES * members;
  }

  /// Estimates a text in a command.
  public static long of(String text) {
    return (long) COPIES * text.length();
  }

  /// Estimates a job's result; 0 for `null`.
  public static long ofResult(JobResult result) {
    return result == null ? 0 : of(result.corrections()) + ofActivities(result.activities());
  }

  /// Estimates the activation of these elements, without variables.
  public static long ofActivations(List<?> elements) {
    return (long) ACTIVATION_BYTES * elements.size();
  }

  /// Estimates the activation of activities, with their variables.
  public static long ofActivities(List<Activity> activities) {
    long bytes = ofActivations(activities);
    for (Activity activity : activities) bytes += of(activity.variables());
    return bytes;
  }

  /// Estimates the activations and moves of a modification.
  public static long ofModification(ModifyProcessInstance modify) {
    long bytes = ofActivations(modify.activations()) + ofActivations(modify.moves());
    for (var activation : modify.activations()) bytes += ofScopes(activation.variables());
    for (var move : modify.moves()) bytes += ofScopes(move.variables());
    return bytes;
  }

  private static long ofScopes(List<ScopeVariables> scopes) {
    long bytes = 0;
    for (ScopeVariables scope : scopes) bytes += of(scope.variables());
    return bytes;
  }

  /// Estimates files during their deployment.
  public static long ofFiles(List<Resource> files) {
    long bytes = 0;
    for (Resource file : files) {
      bytes += (long) COPIES * file.content().length;
      if (!DeploymentLimits.isXml(file)) continue;
      var counts = new XmlCounts(file.content());
      bytes += (long) XML_ELEMENT_BYTES * counts.elements;
      bytes += (long) XML_ATTRIBUTE_BYTES * counts.attributes;
      bytes += (long) TERM_BYTES * counts.terms;
    }
    return bytes;
  }
}
