package io.skep.adapter.export;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeployment;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeResources;
import io.skep.domain.engine.process.element.ElementCommand.ActivateElement;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.EventDelivery;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobDecisionCommand.ChangeJob;
import io.skep.domain.engine.process.job.type.JobTypeCommand.SetRetryPolicy;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;

/// What commands are called, by their kinds. Their records say what their components hold, but for
/// the content of files. Where the protocol has another form for that, it is written out here.
final class CommandVocabulary {
  private static final ClassValue<Component[]> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected Component[] computeValue(Class<?> type) {
          return Arrays.stream(type.getRecordComponents())
              .map(Component::of)
              .toArray(Component[]::new);
        }
      };

  /// @param accessor takes and gives an `Object`
  private record Component(String name, MethodHandle accessor) {
    static Component of(RecordComponent component) {
      try {
        MethodHandle accessor = MethodHandles.lookup().unreflect(component.getAccessor());
        return new Component(component.getName(), accessor.asType(accessor.type().generic()));
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("Expected to read %s".formatted(component), e);
      }
    }

    Object valueIn(Object record) {
      try {
        return (Object) accessor.invokeExact(record);
      } catch (Throwable e) {
        throw new IllegalStateException(
            "Expected to read %s of %s".formatted(name, record.getClass()), e);
      }
    }
  }

  private CommandVocabulary() {}

  /// @return `null` for commands that have no name outside
  static Vocabulary of(Command command) {
    CommandKind kind = command.kind();
    if (!kind.isNamed()) return null;
    return new Vocabulary(kind.valueType(), kind.intent(), to -> value(command, kind, to));
  }

  /// Writes the components, unless the protocol prescribes another form for the command. The first
  /// two cases are most commands, and write their components without reflection.
  private static void value(Command command, CommandKind kind, JsonLine to) {
    if (command instanceof ActivateElement(long scopeKey, int element, int flow))
      to.number("flowScopeKey", scopeKey).number("element", element).number("flow", flow);
    else if (command instanceof CompleteElement(long key, JsonObject variables))
      to.number("elementInstanceKey", key).json("variables", variables);
    else if (command instanceof ModifyProcessInstance c)
      InstructionRecordMapper.modification(c, to);
    else if (command instanceof MigrateProcessInstance c) InstructionRecordMapper.migration(c, to);
    // The protocol has no field for a second result. The event has the variables that were used.
    else if (command instanceof CreateProcessInstance c && c.webhook() != null)
      value(c.mapped(null), kind, to);
    else if (command instanceof CreateProcessInstance c && !c.isPlain()) {
      write(c.storedShape(), kind, to);
      List<String> lastIds = c.details() == null ? List.of() : c.details().lastElementIds();
      InstructionRecordMapper.creation(c.elementIds(), lastIds, to);
    } else if (command instanceof DirectoryCommand c) DirectoryRecordMapper.value(c, to);
    else if (command instanceof UpdateUserTask c) UserTaskRecordMapper.update(c, to);
    else if (command instanceof CompleteJob c) JobRecordMapper.completion(c, to);
    else if (command instanceof ChangeJob c) JobRecordMapper.change(c, to);
    else if (command instanceof SetRetryPolicy c) JobTypeRecordMapper.command(c, to);
    else if (command instanceof SetVariables c)
      EventVocabulary.document(c, to.number("scopeKey", c.elementInstanceKey()));
    else if (command instanceof DeployResources(var files, String tenantId, _, _, _, _))
      DeploymentRecordMapper.files(files, to.text("tenantId", tenantId));
    else if (command instanceof DistributeDeployment(long key, var processes))
      DeploymentRecordMapper.files(
          processes.stream().map(DeployedProcess::resource).toList(),
          to.number("deploymentKey", key));
    else if (command instanceof DistributeResources(long key, var resources))
      DeploymentRecordMapper.files(
          resources.stream().map(DeployedResource::resource).toList(),
          to.number("deploymentKey", key));
    else write(command, kind, to);
  }

  /// A record within a record is only ours: its components are the command's own.
  private static void write(Object record, CommandKind kind, JsonLine to) {
    for (Component component : COMPONENTS.get(record.getClass())) {
      // Its stored shape has them, if there are any.
      if (record instanceof CreateProcessInstance && component.name.equals("elementIds")) continue;
      if (isLeftOut(record, component)) continue;
      String name = withoutUnit(kind.fieldName(component.name));
      switch (component.valueIn(record)) {
        case Long number -> to.number(name, number);
        case Integer number -> to.number(name, number);
        case String token when name.equals("leaseToken") -> JobRecordMapper.lease(token, to);
        case Boolean flag
            when !flag && (name.equals("withLease") || name.equals("withCurrentInputs")) -> {}
        case Boolean _ when name.equals("renewsOnly") -> {}
        case Boolean flag -> to.flag(name, flag);
        case String text -> to.text(name, text);
        case JsonObject object -> to.json(name, object);
        case Enum<?> constant -> to.text(name, constant.name());
        // The protocol has no field for it.
        case OnlyProcesses _, TraceContext _ -> {}
        case java.lang.Record inner -> write(inner, kind, to);
        case List<?> list when list.stream().allMatch(Long.class::isInstance) ->
            to.json(name, list.toString());
        case List<?> list when list.stream().allMatch(String.class::isInstance) ->
            to.texts(name, list.stream().map(String.class::cast).toList());
        case List<?> list when list.stream().allMatch(java.lang.Record.class::isInstance) ->
            to.json(name, JsonLine.list(list, (item, line) -> write(item, kind, line)));
        case null, default -> {}
      }
    }
  }

  /// What only the engine keeps of an instance, and an empty business ID or version tag.
  private static boolean isLeftOut(Object record, Component component) {
    if (record instanceof InstanceDetails)
      return component.name.equals("assignedAfterKey") || component.name.equals("isCounted");
    // Like any note, the reason is personal data that an erasure could not reach in an exporter.
    if (record instanceof CancelProcessInstance) return component.name.equals("reason");
    if (record instanceof EventDelivery && component.name.equals("slot")) return true;
    boolean isOptional =
        component.name.equals("businessId")
            || (record instanceof CreateProcessInstance && component.name.equals("versionTag"));
    return isOptional && component.valueIn(record).equals("");
  }

  /// The protocol's milliseconds do not say so.
  private static String withoutUnit(String name) {
    return name.endsWith("Ms") ? name.substring(0, name.length() - 2) : name;
  }
}
