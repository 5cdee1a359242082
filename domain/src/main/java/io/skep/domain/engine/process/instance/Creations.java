package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.permission.CommandPermits;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import io.skep.domain.engine.process.businessid.UniqueId;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.ProcessTable;
import io.skep.domain.engine.process.deployment.rollout.VersionChoice;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Insertions;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceEvent.InstanceCreated;
import io.skep.domain.engine.process.instance.InstanceEvent.ResultAwaited;
import io.skep.domain.engine.process.queue.Pauses;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Creates process instances at a client's request: validates the command, claims the business ID
/// if it must be unique, and starts the instance.
public final class Creations {
  private static final Pattern TAG = Pattern.compile("[A-Za-z][A-Za-z0-9_\\-:.]{0,99}");
  private static final int MAX_BUSINESS_ID = 256;

  private Creations() {}

  static void create(CreateProcessInstance command, Turn turn) {
    ProcessDefinition definition = validate(command, turn);
    if (definition != null) definition = WebhookStarts.defaultFor(command, definition, turn);
    if (definition == null) return;
    if (definition.model().root().startEvent() < 0 && command.elementIds().isEmpty()) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected to create instance of process with none start event, but there is no such event");
      return;
    }
    InstanceDetails details = command.details() == null ? InstanceDetails.NONE : command.details();
    if (UniqueIds.isGuarded(details.businessId(), turn)) {
      if (!UniqueIds.admit(UniqueId.of(definition, details.businessId()), turn)) return;
      details = details.counted();
    }
    ProcessDefinition chosen = rolledOut(command, definition, turn);
    definition = WebhookStarts.chosenOrDefault(command, chosen, definition, turn);
    long key = announce(definition, WebhookStarts.variablesFor(definition, command), details, turn);
    if (command.result() == null) {
      turn.answer(created(key, definition, details));
    } else {
      turn.append(new ResultAwaited(key, turn.request(), command.result().fetchVariables()));
      turn.answerLater();
    }
    enter(key, definition, command.elementIds(), details, turn);
  }

  /// The version that a valid command starts: the one that was found, or the candidate of a rollout
  /// if the command asks for the latest version and is valid for the candidate too.
  public static ProcessDefinition rolledOut(
      CreateProcessInstance command, ProcessDefinition found, Turn turn) {
    if (!command.isOfLatest()) return found;
    InstanceDetails details = command.details() == null ? InstanceDetails.NONE : command.details();
    ProcessDefinition candidate =
        VersionChoice.candidate(found, details.businessId(), command.variables(), turn);
    if (candidate == null || problemOf(details, candidate) != null) return found;
    for (String elementId : command.elementIds())
      if (DirectActivations.problemOfStart(candidate, elementId, turn) != null) return found;
    boolean canStart =
        !command.elementIds().isEmpty() || candidate.model().root().startEvent() >= 0;
    return canStart ? candidate : found;
  }

  /// Finds the definition, and checks its pause, the details and the start instructions.
  ///
  /// @return `null` if the command was rejected
  public static @Nullable ProcessDefinition validate(CreateProcessInstance command, Turn turn) {
    ProcessDefinition definition = find(command, turn);
    if (definition == null || Pauses.refuseStart(definition, turn)) return null;
    InstanceDetails details = command.details();
    String invalid = details == null ? null : problemOf(details, definition);
    if (invalid != null) {
      turn.reject(Reason.INVALID_ARGUMENT, "Expected to create a process instance, but " + invalid);
      return null;
    }
    for (String elementId : command.elementIds()) {
      String problem = DirectActivations.problemOfStart(definition, elementId, turn);
      if (problem == null) continue;
      turn.reject(Reason.INVALID_ARGUMENT, problem);
      return null;
    }
    return definition;
  }

  /// Sets the variables of a new instance and records its creation. The caller must enter it next.
  ///
  /// @return the key of the instance
  public static long announce(
      ProcessDefinition definition, JsonObject variables, InstanceDetails details, Turn turn) {
    long key = turn.nextKey();
    Variables.setLocal(key, key, variables, turn);
    turn.append(new InstanceCreated(turn.nextKey(), key, definition, variables, details));
    return key;
  }

  /// Starts an announced instance at the elements, or at its none start event if there are none.
  public static void enter(
      long key,
      ProcessDefinition definition,
      List<String> elementIds,
      InstanceDetails details,
      Turn turn) {
    var place = new Place(key, key, 0, definition, definition.model().root());
    if (elementIds.isEmpty()) {
      Elements.enterProcess(place, details, turn);
      nameStarter(key, turn);
    } else {
      Insertions.makeProcess(place, details, turn);
      nameStarter(key, turn);
      DirectActivations.begin(turn.state().elements().get(key), elementIds, turn);
    }
  }

  /// Records the sender of the command as the user who started an instance.
  public static void nameStarter(long key, Turn turn) {
    String username = turn.sender().username();
    if (!username.isEmpty() && !turn.replays(Replayed.UNKNOWN_STARTS))
      turn.append(new ElementEvent.StarterNamed(key, username));
  }

  /// The answer for the client that created an instance.
  public static Answer.InstanceCreated created(
      long key, ProcessDefinition definition, InstanceDetails details) {
    return new Answer.InstanceCreated(
        definition.key(),
        definition.bpmnProcessId(),
        definition.version(),
        key,
        definition.tenantId(),
        details.tags(),
        details.businessId());
  }

  /// Why the details are invalid for the definition, `null` if they are valid.
  public static String problemOf(InstanceDetails details, ProcessDefinition definition) {
    if (details.tags().size() > InstanceDetails.MAX_TAGS)
      return "it has %d tags, and the maximum is %d"
          .formatted(details.tags().size(), InstanceDetails.MAX_TAGS);
    for (String tag : details.tags())
      if (!TAG.matcher(tag).matches())
        return "'%s' is not a valid tag: a tag starts with a letter, contains only letters, digits and _-:. and has at most 100 characters"
            .formatted(tag);
    if (details.businessId().length() > MAX_BUSINESS_ID)
      return "its business id has %d characters, and the maximum is %d"
          .formatted(details.businessId().length(), MAX_BUSINESS_ID);
    for (String id : details.lastElementIds())
      if (definition.model().find(id) == null)
        return "it is to be terminated after element '%s', and process '%s' has none with that id"
            .formatted(id, definition.bpmnProcessId());
    return null;
  }

  private static ProcessDefinition find(CreateProcessInstance command, Turn turn) {
    ProcessTable processes = turn.state().processes();
    String id = command.bpmnProcessId();
    ProcessDefinition found;
    if (!command.versionTag().isEmpty()) {
      if (id.isEmpty() || command.version() >= 0) {
        turn.reject(
            Reason.INVALID_ARGUMENT,
            "A version tag needs a process ID, and cannot be combined with a version or a key.");
        return null;
      }
      found = processes.tagged(id, command.versionTag(), command.tenantId());
    } else if (!id.isEmpty()) {
      boolean latest = command.version() < 0;
      found =
          latest
              ? processes.latest(id, command.tenantId())
              : processes.version(id, command.version(), command.tenantId());
    } else if (command.processDefinitionKey() >= 0) {
      found = processes.get(command.processDefinitionKey());
      if (found != null && !Tenants.same(found.tenantId(), command.tenantId())) found = null;
    } else {
      turn.reject(
          Reason.INVALID_ARGUMENT,
          "Expected at least a bpmnProcessId or a key greater than -1, but none given");
      return null;
    }
    if (found == null) {
      boolean isStaged = command.isOfLatest() && processes.newest(id, command.tenantId()) != null;
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to find process definition with %s, but none found%s"
              .formatted(
                  wanted(command),
                  isStaged ? ". All its versions are staged or rolled back: promote one" : ""));
    }
    return found;
  }

  private static String wanted(CreateProcessInstance command) {
    String id = command.bpmnProcessId();
    if (id.isEmpty()) return "key '%d'".formatted(command.processDefinitionKey());
    if (!command.versionTag().isEmpty())
      return "process ID '%s' and version tag '%s'".formatted(id, command.versionTag());
    if (command.version() < 0) return "process ID '%s'".formatted(id);
    return "process ID '%s' and version '%d'".formatted(id, command.version());
  }

  /// Checks the process that a creation names by its key.
  static void checkPermissions(PermissionGate gate, CreateProcessInstance create) {
    ProcessDefinition definition =
        gate.turn().state().processes().get(create.processDefinitionKey());
    if (definition != null && Tenants.same(definition.tenantId(), create.tenantId()))
      gate.need(CommandPermits.CREATE_INSTANCE, definition.bpmnProcessId());
  }
}
