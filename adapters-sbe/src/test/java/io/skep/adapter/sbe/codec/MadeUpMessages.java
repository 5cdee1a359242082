package io.skep.adapter.sbe.codec;

import io.skep.domain.engine.Answer.ExpressionEvaluated;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.UpdateClusterVariable;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.admin.envelope.NumberedCommand;
import io.skep.domain.engine.admin.envelope.ReferencedCommand;
import io.skep.domain.engine.kernel.outbox.OutboxCommand.ReceiveMessages;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PartitionResponse;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Makes up commands and answers of every kind. Finds the kinds by itself, so that a new one is
/// tested as soon as it exists.
public final class MadeUpMessages {
  // Reflection over all kinds costs far more than making up a message, so it is done once.
  private static final List<Class<?>> COMMAND_KINDS =
      kinds(Command.class).stream().filter(kind -> !isStep(kind)).toList();
  private static final List<Class<?>> NESTED_KINDS =
      COMMAND_KINDS.stream()
          .filter(kind -> kind != ReceiveMessages.class && kind != ReferencedCommand.class)
          .filter(kind -> kind != NumberedCommand.class)
          .toList();
  private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new ConcurrentHashMap<>();

  /// Records without a shorter constructor. Their omitted components are 0, `false` or `null`.
  private static final List<Class<?>> PADDED =
      List.of(
          DeployedResource.class,
          BatchWork.class,
          ActivatedJob.class,
          StreamJobs.class,
          EvaluateExpression.class);

  private final MadeUpValues values;

  public MadeUpMessages(MadeUpValues values) {
    this.values = values;
  }

  /// All kinds of commands that may leave their turn.
  public static List<Class<?>> commandKinds() {
    return COMMAND_KINDS;
  }

  public static List<Class<?>> answerKinds() {
    return kinds(PartitionResponse.class);
  }

  /// All kinds of requests that are no commands.
  public static List<Class<?>> otherRequestKinds() {
    return kinds(PartitionRequest.class).stream()
        .filter(kind -> !Command.class.isAssignableFrom(kind))
        .toList();
  }

  public PartitionRequest request(Class<?> kind) {
    return (PartitionRequest) value(kind);
  }

  private static List<Class<?>> kinds(Class<?> type) {
    if (type.isRecord()) return List.of(type);
    return Arrays.stream(type.getPermittedSubclasses())
        .<Class<?>>mapMulti((each, to) -> kinds(each).forEach(to))
        .toList();
  }

  public Command command(Class<?> kind) {
    return (Command) value(kind);
  }

  public Command command() {
    return command(values.oneOf(commandKinds()));
  }

  public PartitionResponse answer(Class<?> kind) {
    return (PartitionResponse) value(kind);
  }

  private Object value(Type type) {
    if (type instanceof ParameterizedType list) return list(list.getActualTypeArguments()[0]);
    if (type == long.class || type == Long.class) return values.number();
    if (type == int.class || type == Integer.class) return (int) values.number();
    if (type == boolean.class) return values.flag();
    if (type == String.class) return values.text();
    if (type == byte[].class) return values.bytes();
    if (type == JsonObject.class) return values.json();
    if (type == Command.class) return nestedCommand();
    var kind = (Class<?>) type;
    if (kind.isEnum()) return values.oneOf(List.of(kind.getEnumConstants()));
    if (kind.isRecord()) return record(kind);
    if (kind.isSealed()) return record(values.oneOf(kinds(kind)));
    throw new AssertionError("Expected a type that can be made up, but it is " + type);
  }

  private Command nestedCommand() {
    return command(values.oneOf(NESTED_KINDS));
  }

  /// The kinds of commands that never leave their turn.
  public static List<Class<?>> stepKinds() {
    return kinds(Command.class).stream().filter(MadeUpMessages::isStep).toList();
  }

  private static boolean isStep(Class<?> kind) {
    // Theirs depend on what they are about, and none is a step.
    if (DirectoryCommand.class.isAssignableFrom(kind)) return false;
    try {
      // The commands of a concept may share one, in their interface.
      boolean isOwn =
          Stream.of(kind.getDeclaredFields()).anyMatch(field -> field.getName().equals("KIND"));
      var constant = isOwn ? kind.getDeclaredField("KIND") : kind.getField("KIND");
      constant.setAccessible(true);
      return ((CommandKind) constant.get(null)).isStep();
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  private List<Object> list(Type of) {
    var list = new ArrayList<>();
    int size = values.listSize();
    for (int i = 0; i < size; i++) list.add(value(of));
    return list;
  }

  private Object record(Class<?> kind) {
    // The one component that may be null.
    if (kind.getSimpleName().equals("ResultRequest") && !values.flag()) return null;
    RecordComponent[] components = COMPONENTS.computeIfAbsent(kind, Class::getRecordComponents);
    // With the rest they have other shapes, which PinnedMessagesTest reads from its file.
    if (kind == CreateProcessInstance.class) components = Arrays.copyOf(components, 6);
    if (kind == CompleteJob.class) components = Arrays.copyOf(components, 2);
    // With a lease they go by name: LeasedMessagesTest has them.
    if (kind == FailJob.class) components = Arrays.copyOf(components, 5);
    if (kind == ThrowError.class) components = Arrays.copyOf(components, 4);
    if (kind == BatchWork.class) components = Arrays.copyOf(components, 5);
    if (kind == ActivatedJob.class) components = Arrays.copyOf(components, 16);
    if (kind == ActivateJobs.class) components = Arrays.copyOf(components, 8);
    if (kind == StreamJobs.class) components = Arrays.copyOf(components, 9);
    // With what came for secrets: SecretMessagesTest has them.
    if (kind == DeployedProcess.class) components = Arrays.copyOf(components, 6);
    if (kind == ClusterVariable.class) components = Arrays.copyOf(components, 4);
    if (kind == CreateClusterVariable.class
        || kind == UpdateClusterVariable.class
        || kind == EvaluateExpression.class) components = Arrays.copyOf(components, 3);
    if (kind == ExpressionEvaluated.class) components = Arrays.copyOf(components, 2);
    // With expected values or current inputs they go by name: RepairMessagesTest has them.
    if (kind == SetVariables.class) components = Arrays.copyOf(components, 3);
    if (kind == ResolveIncident.class) components = Arrays.copyOf(components, 1);
    // With a reason it goes by name: PinnedMessagesTest has it.
    if (kind == CancelProcessInstance.class) components = Arrays.copyOf(components, 1);
    // With job types it is longer: PinnedMessagesTest has it.
    if (kind == MigrateProcessInstance.class) components = Arrays.copyOf(components, 3);
    // A staged one goes by name: PinnedMessagesTest has it.
    if (kind == DeployResources.class) components = Arrays.copyOf(components, 2);
    // One that drains goes by name: PinnedMessagesTest has it.
    if (kind == DeleteResource.class) components = Arrays.copyOf(components, 1);
    // A staged one goes by name: StagedAnswerTest has it.
    if (kind == ResourcesDeployed.class) components = Arrays.copyOf(components, 4);
    // With rules it is longer: PinnedMessagesTest has it.
    if (kind == DeployedResource.class) components = Arrays.copyOf(components, 12);
    // With a code it has a later version: RejectionCodecTest has it.
    if (kind == Rejection.class) components = Arrays.copyOf(components, 2);
    // Limited ones go by name: NamedCodecTest has them.
    if (components.length > 0 && components[components.length - 1].getType() == OnlyProcesses.class)
      components = Arrays.copyOf(components, components.length - 1);
    RecordComponent[] parameters = PADDED.contains(kind) ? COMPONENTS.get(kind) : components;
    var types = new Class<?>[parameters.length];
    var arguments = new Object[parameters.length];
    for (int i = 0; i < parameters.length; i++) {
      types[i] = parameters[i].getType();
      arguments[i] =
          i < components.length
              ? value(parameters[i].getGenericType())
              : Array.get(Array.newInstance(types[i], 1), 0);
      if (kind == BatchWork.class && types[i] == String.class) arguments[i] = "";
      if (types[i] == List.class && kind == BatchWork.class && i >= components.length)
        arguments[i] = List.of();
    }
    try {
      return kind.getConstructor(types).newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }

  /// The same text for the same content; unlike records' own it looks into arrays.
  public static String describe(Object value) {
    return switch (value) {
      case null -> "null";
      case byte[] bytes -> Arrays.toString(bytes);
      case List<?> list -> list.stream().map(MadeUpMessages::describe).toList().toString();
      case Record record -> {
        var text = new StringBuilder(record.getClass().getSimpleName());
        for (RecordComponent component : record.getClass().getRecordComponents()) {
          try {
            text.append(' ').append(describe(component.getAccessor().invoke(record)));
          } catch (IllegalAccessException | InvocationTargetException e) {
            throw new AssertionError(e);
          }
        }
        yield text.append(';').toString();
      }
      default -> value.getClass().getSimpleName() + ":" + value;
    };
  }
}
