package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.businessid.UniqueId;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.ProcessTable;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Insertions;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceEvent.InstanceCreated;
import io.skep.domain.engine.process.instance.InstanceEvent.ResultAwaited;
import io.skep.domain.engine.process.variable.Variables;
import java.util.List;
import java.util.regex.Pattern;

/// Creates process instances.
public final class Creations {
  private static final Pattern TAG = Pattern.compile("[A-Za-z][A-Za-z0-9_\\-:.]{0,99}");
  private static final int MAX_BUSINESS_ID = 256;

  private Creations() {}

  static void create(CreateProcessInstance command, Turn turn) {
    ProcessDefinition definition = find(command, turn);
    if (definition == null) return;
    InstanceDetails details = command.details();
    String problem = details == null ? null : problemOf(details, definition);
    if (problem != null) {
      turn.reject(Reason.INVALID_ARGUMENT, "Expected to create a process instance, but " + problem);
      return;
    }
    create(
        command,
        definition,
        command.elementIds(),
        details == null ? InstanceDetails.NONE : details,
        turn);
  }

  private static void create(
      CreateProcessInstance command,
      ProcessDefinition definition,
      List<String> elementIds,
      InstanceDetails details,
      Turn turn) {
    Container root = definition.model().root();
    for (String elementId : elementIds) {
      String problem = DirectActivations.problemOfStart(definition, elementId, turn);
      if (problem == null) continue;
      turn.reject(Reason.INVALID_ARGUMENT, problem);
      return;
    }
    if (root.startEvent() < 0 && elementIds.isEmpty()) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected to create instance of process with none start event, but there is no such event");
      return;
    }
    if (UniqueIds.isGuarded(details.businessId(), turn)) {
      if (!UniqueIds.admit(UniqueId.of(definition, details.businessId()), turn)) return;
      details = details.counted();
    }
    long key = turn.nextKey();
    Variables.setLocal(key, key, command.variables(), turn);
    turn.append(new InstanceCreated(turn.nextKey(), key, definition, command.variables(), details));
    if (command.result() == null) {
      turn.answer(created(key, definition, details));
    } else {
      turn.append(new ResultAwaited(key, turn.request(), command.result().fetchVariables()));
      turn.answerLater();
    }
    var place = new Place(key, key, 0, definition, root);
    if (elementIds.isEmpty()) {
      Elements.enterProcess(place, details, turn);
      nameStarter(key, turn);
    } else {
      Insertions.makeProcess(place, details, turn);
      nameStarter(key, turn);
      DirectActivations.begin(turn.state().elements().get(key), elementIds, turn);
    }
  }

  private static void nameStarter(long key, Turn turn) {
    String username = turn.sender().username();
    if (!username.isEmpty() && turn.has(Feature.KNOWN_STARTS))
      turn.append(new ElementEvent.StarterNamed(key, username));
  }

  static Answer.InstanceCreated created(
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

  /// Why an instance cannot have these, `null` if it can.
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
    if (!id.isEmpty()) {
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
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to find process definition with %s, but none found".formatted(wanted(command)));
    }
    return found;
  }

  private static String wanted(CreateProcessInstance command) {
    String id = command.bpmnProcessId();
    if (id.isEmpty()) return "key '%d'".formatted(command.processDefinitionKey());
    if (command.version() < 0) return "process ID '%s'".formatted(id);
    return "process ID '%s' and version '%d'".formatted(id, command.version());
  }
}
