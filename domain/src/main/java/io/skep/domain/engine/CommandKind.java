package io.skep.domain.engine;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Everything that generic code needs to know about a command type: who sends it, which partition
/// receives it, its name in the record stream, and its [CommandRules]. Each command record declares
/// its kind in a constant.
public final class CommandKind {
  // Set only on a new copy, before it is returned.
  private Function<Command, Destination> destination;
  private CommandRules<?> rules = CommandRules.NONE;
  private boolean isStep;
  private boolean endsWork;
  private boolean isEvaluation;
  private boolean isByKey;
  private boolean isByPeople;
  private final String valueType;
  private final String intent;

  /// The record stream's field names by record component, for the few components that differ.
  private Map<String, String> fieldNames = Map.of();

  /// The required feature; `null` if every logic version that can read the command can run it.
  private Feature feature;

  private CommandKind(String valueType, String intent) {
    this.valueType = valueType;
    this.intent = intent;
  }

  private CommandKind with(Consumer<CommandKind> change) {
    var copy = new CommandKind(valueType, intent);
    copy.destination = destination;
    copy.rules = rules;
    copy.isStep = isStep;
    copy.endsWork = endsWork;
    copy.isEvaluation = isEvaluation;
    copy.isByKey = isByKey;
    copy.isByPeople = isByPeople;
    copy.fieldNames = fieldNames;
    copy.feature = feature;
    change.accept(copy);
    return copy;
  }

  /// Declares a client command about an existing entity, routed to the partition that owns the key.
  ///
  /// @param valueType the records' value type; like `intent`, a name from the Zeebe protocol
  /// @return the first of the four rules that must be declared to get the kind
  public static <C extends Command> CommandRules<C>.PermissionStage toKey(
      String valueType, String intent, ToLongFunction<C> key) {
    Function<C, Destination> destination =
        command -> new Destination.Fixed(Routing.ofKey(key.applyAsLong(command)));
    return declare(new CommandKind(valueType, intent).byKey(), destination, key);
  }

  /// Declares a client command that is not routed by a key.
  ///
  /// @return the first of the four rules that must be declared to get the kind
  public static <C extends Command> CommandRules<C>.PermissionStage to(
      String valueType, String intent, Function<C, Destination> destination) {
    return declare(new CommandKind(valueType, intent), destination, null);
  }

  @SuppressWarnings("unchecked") // A kind is used only with the commands that return it.
  private static <C extends Command> CommandRules<C>.PermissionStage declare(
      CommandKind kind, Function<C, Destination> destination, ToLongFunction<C> key) {
    kind.destination = (Function<Command, Destination>) destination;
    return CommandRules.declare(key, rules -> kind.with(copy -> copy.rules = rules));
  }

  /// Declares an internal command. A broker, gateway or partition sends it, and chooses the target
  /// partition itself.
  public static CommandKind ofMembers(String valueType, String intent) {
    return new CommandKind(valueType, intent);
  }

  /// Declares an internal command that has no name in the record stream.
  public static CommandKind ofMembers() {
    return ofMembers(null, null);
  }

  /// Declares a step: a command that only runs as a follow-up, and is rejected if sent from
  /// outside.
  public static CommandKind step(String valueType, String intent) {
    return ofMembers(valueType, intent).with(copy -> copy.isStep = true);
  }

  /// Declares a step that has no name in the record stream.
  public static CommandKind step() {
    return step(null, null);
  }

  /// Exempts the command from backpressure. It finishes work, so rejecting it would prolong an
  /// overload.
  public CommandKind endingWork() {
    return with(copy -> copy.endsWork = true);
  }

  /// Marks a client's request to evaluate expressions. It may take a whole budget of steps that
  /// belongs to no process, so the leader gives it a log entry of its own.
  public CommandKind evaluating() {
    return with(copy -> copy.isEvaluation = true);
  }

  /// Marks a command that identifies its target by key, and does not name the target's tenant.
  public CommandKind byKey() {
    return with(copy -> copy.isByKey = true);
  }

  /// Marks an occasional manual change to instances or deployments, whose sender should be
  /// traceable later. Not for the routine commands of workers and applications.
  public CommandKind byPeople() {
    return with(copy -> copy.isByPeople = true);
  }

  /// Gives a record component a different field name in the record stream.
  public CommandKind naming(String component, String name) {
    var names = new LinkedHashMap<>(fieldNames);
    names.put(component, name);
    return with(copy -> copy.fieldNames = names);
  }

  /// Marks a command that older brokers cannot run. Leaders reject it until all brokers have the
  /// feature.
  public CommandKind needing(Feature needed) {
    return with(copy -> copy.feature = needed);
  }

  @SuppressWarnings("unchecked") // A kind is used only with the commands that return it.
  CommandRules<Command> rules() {
    return (CommandRules<Command>) rules;
  }

  /// The first logic version that runs the command; 1 unless it is [#needing] a feature.
  public int sinceLogic() {
    return feature == null ? 1 : feature.sinceLogic();
  }

  /// Returns the destination partition of a command of this kind.
  ///
  /// @throws IllegalArgumentException if it is not a client command for one partition
  public Destination destination(Command command) {
    Command own = command.itself();
    if (destination == null) {
      throw new IllegalArgumentException(
          "Expected a client's command for one partition, but it is %s"
              .formatted(own.getClass().getSimpleName()));
    }
    return destination.apply(own);
  }

  /// Whether this is a client command that any partition can process.
  public boolean isForAnyPartition(Command command) {
    return destination != null && destination(command) instanceof Destination.Any;
  }

  /// Whether this is a client command. Only client commands determine their own destination.
  public boolean isOfClients() {
    return destination != null;
  }

  /// Whether the command runs only as a follow-up of another command.
  public boolean isStep() {
    return isStep;
  }

  public boolean endsWork() {
    return endsWork;
  }

  public boolean isEvaluation() {
    return isEvaluation;
  }

  public boolean isByKey() {
    return isByKey;
  }

  public boolean isByPeople() {
    return isByPeople;
  }

  /// Whether the command has a name in the record stream.
  public boolean isNamed() {
    return valueType != null;
  }

  public String valueType() {
    return valueType;
  }

  public String intent() {
    return intent;
  }

  /// Returns the field name of a record component in the record stream.
  public String fieldName(String component) {
    return fieldNames.getOrDefault(component, component);
  }
}
