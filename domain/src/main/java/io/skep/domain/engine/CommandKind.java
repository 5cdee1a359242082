package io.skep.domain.engine;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Everything that generic code needs to know about a command: who sends it, where it goes, its
/// name in the record stream, and its [CommandRules]. Each command's record has it in a constant.
public final class CommandKind {
  // Set only on a new copy, before it is returned.
  private Function<Command, Destination> destination;
  private CommandRules<?> rules = CommandRules.NONE;
  private boolean isStep;
  private boolean endsWork;
  private boolean isByKey;
  private boolean isByPeople;
  private final String valueType;
  private final String intent;

  /// Names in the record stream, by component. Few.
  private Map<String, String> fieldNames = Map.of();

  /// `null` if every logic version that reads the command runs it.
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
    copy.isByKey = isByKey;
    copy.isByPeople = isByPeople;
    copy.fieldNames = fieldNames;
    copy.feature = feature;
    change.accept(copy);
    return copy;
  }

  /// What a client sends about something that exists: it goes to the partition that made the key.
  ///
  /// @param valueType of its records, in the vocabulary of the Zeebe protocol; so with the intent
  /// @return the first of the four rules that must be declared to get the kind
  public static <C extends Command> CommandRules<C>.PermissionStage toKey(
      String valueType, String intent, ToLongFunction<C> key) {
    Function<C, Destination> destination =
        command -> new Destination.Fixed(Routing.ofKey(key.applyAsLong(command)));
    return declare(new CommandKind(valueType, intent).byKey(), destination, key);
  }

  /// What a client sends that is not about a key.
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

  /// What brokers and gateways send, who know the partition; also what partitions send each other.
  public static CommandKind ofMembers(String valueType, String intent) {
    return new CommandKind(valueType, intent);
  }

  /// As above, without a name in the record stream.
  public static CommandKind ofMembers() {
    return ofMembers(null, null);
  }

  /// What only ever follows from other commands. It is refused if it comes from outside.
  public static CommandKind step(String valueType, String intent) {
    return ofMembers(valueType, intent).with(copy -> copy.isStep = true);
  }

  /// As above, without a name in the record stream.
  public static CommandKind step() {
    return step(null, null);
  }

  /// It is taken however much there is to do, for it lets work end: to refuse it would keep the
  /// load up.
  public CommandKind endingWork() {
    return with(copy -> copy.endsWork = true);
  }

  /// It names something by its key, and not the tenant whose it is.
  public CommandKind byKey() {
    return with(copy -> copy.isByKey = true);
  }

  /// It changes what runs or is deployed, and is asked for by people now and then: one wants to
  /// know later who it was. Not for what workers and applications do all the time.
  public CommandKind byPeople() {
    return with(copy -> copy.isByPeople = true);
  }

  /// In the record stream a component has another name than here.
  public CommandKind naming(String component, String name) {
    var names = new LinkedHashMap<>(fieldNames);
    names.put(component, name);
    return with(copy -> copy.fieldNames = names);
  }

  /// Older brokers cannot run it: leaders refuse it until all brokers have the feature.
  public CommandKind needing(Feature needed) {
    return with(copy -> copy.feature = needed);
  }

  @SuppressWarnings("unchecked") // A kind is used only with the commands that return it.
  CommandRules<Command> rules() {
    return (CommandRules<Command>) rules;
  }

  /// The first logic version that runs it; 1 unless it is [#needing] a feature.
  public int sinceLogic() {
    return feature == null ? 1 : feature.sinceLogic();
  }

  /// Which partition a command of this kind is for.
  ///
  /// @throws IllegalArgumentException if it is nothing that clients send to one partition
  public Destination destination(Command command) {
    Command own = command.itself();
    if (destination == null) {
      throw new IllegalArgumentException(
          "Expected a client's command for one partition, but it is %s"
              .formatted(own.getClass().getSimpleName()));
    }
    return destination.apply(own);
  }

  /// Whether a command of this kind is one of clients that every partition can take.
  public boolean isForAnyPartition(Command command) {
    return destination != null && destination(command) instanceof Destination.Any;
  }

  /// Whether it finds its partition by itself, as all do that clients send.
  public boolean isOfClients() {
    return destination != null;
  }

  /// Whether it never leaves its turn.
  public boolean isStep() {
    return isStep;
  }

  public boolean endsWork() {
    return endsWork;
  }

  public boolean isByKey() {
    return isByKey;
  }

  public boolean isByPeople() {
    return isByPeople;
  }

  /// Whether it has a name in the record stream.
  public boolean isNamed() {
    return valueType != null;
  }

  public String valueType() {
    return valueType;
  }

  public String intent() {
    return intent;
  }

  /// What a component is called in the record stream.
  public String fieldName(String component) {
    return fieldNames.getOrDefault(component, component);
  }
}
