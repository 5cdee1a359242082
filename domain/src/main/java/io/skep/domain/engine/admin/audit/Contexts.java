package io.skep.domain.engine.admin.audit;

import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Part;
import io.skep.domain.engine.process.incident.Incident;
import org.jspecify.annotations.Nullable;

/// Looks up the [Context] of an audit entry in the state: the process instance or the deployed
/// resource that the action's target belongs to.
final class Contexts {
  private Contexts() {}

  static Context of(Act act, State state) {
    long key = act.key();
    if (key <= 0) return Context.NONE;
    return switch (act.subject()) {
      case PROCESS_INSTANCE, VARIABLE -> in(state.elements().get(key), state);
      case JOB -> at(state.jobs().get(key), key, state);
      case USER_TASK -> {
        Part task = state.userTasks().get(key);
        yield task == null ? at(state.jobs().get(key), key, state) : at(task, 0, state);
      }
      case INCIDENT -> {
        Incident incident = state.incidents().get(key);
        yield incident == null ? Context.NONE : at(incident, incident.created().jobKey(), state);
      }
      case RESOURCE -> deployed(key, state);
      case DECISION, BATCH, USER, CLIENT, GROUP, ROLE, TENANT, MAPPING_RULE, AUTHORIZATION ->
          Context.NONE;
    };
  }

  private static Context at(@Nullable Part part, long jobKey, State state) {
    if (part == null) return Context.NONE;
    ElementInstance instance = state.elements().get(part.place().processInstanceKey());
    return new Context.InInstance(part.place(), rootOf(instance, state), jobKey);
  }

  private static Context in(@Nullable ElementInstance instance, State state) {
    return instance == null
        ? Context.NONE
        : new Context.InInstance(instance.place(), rootOf(instance, state), 0);
  }

  private static long rootOf(@Nullable ElementInstance instance, State state) {
    long key = 0;
    for (var at = instance;
        at != null;
        at = at.aroundKey() == 0 ? null : state.elements().get(at.aroundKey()))
      key = at.processInstanceKey();
    return key;
  }

  private static Context deployed(long key, State state) {
    ProcessDefinition process = state.processes().get(key);
    if (process != null) return new Context.OfProcess(process.deployed(), process.deploymentKey());
    DeployedResource resource = state.resources().get(key);
    return resource == null ? Context.NONE : new Context.OfResource(resource);
  }
}
