package io.skep.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Narrows the arguments of a class to those of one verb; see [CommandEntry#taking].
final class CommandForm {
  private static final Set<String> COMMON = Set.of("--address", "--monitoring", "--ca", "--json");

  private CommandForm() {}

  /// Changes the description of a new instance of the entry's class.
  static void apply(CommandEntry entry, CommandSpec command) {
    String form = entry.form();
    if (form == null) return;
    command.usageMessage().description(entry.summary() + ".");
    if (form.startsWith(CommandEntry.ALL_EXCEPT)) {
      command.remove(find(form.substring(1), command));
      return;
    }
    if (!entry.implied().isEmpty()) imply(entry.implied(), command);
    var options = new ArrayList<ArgSpec>();
    var parameters = new ArrayList<PositionalParamSpec>();
    for (String word : form.split(" ", -1)) {
      boolean isRequired = !word.startsWith("[") && !word.startsWith("(");
      for (String name : namesIn(word)) {
        String[] parts = name.split("=", 2);
        ArgSpec argument = find(parts[0], command);
        String label = parts[parts.length - 1];
        if (label.startsWith("-")) options.add(argument);
        else parameters.add(parameter(argument, label, parameters.size(), isRequired));
      }
    }
    for (ArgSpec each : List.copyOf(command.args()))
      if (!options.contains(each) && !isCommon(each, entry)) command.remove(each);
    parameters.forEach(command::addPositional);
  }

  /// @throws ParameterException if the form has a group, and none of its arguments is given
  static void requireOneOfGroup(CommandEntry entry, ParseResult parsed) {
    String form = entry.form();
    if (form == null || !form.contains("(")) return;
    List<String> names = namesIn(form.substring(form.indexOf('('), form.indexOf(')')));
    CommandSpec command = parsed.commandSpec();
    if (names.stream().noneMatch(name -> isGiven(find(name, command), parsed)))
      throw new ParameterException(command.commandLine(), "Add one of " + String.join(", ", names));
  }

  /// A list such as `,` has no values, and the class would run as if the option were absent.
  private static boolean isGiven(ArgSpec argument, ParseResult parsed) {
    Object value = argument.getValue();
    return parsed.matchedArgs().contains(argument)
        && !(value instanceof List<?> list && list.isEmpty());
  }

  private static List<String> namesIn(String word) {
    return List.of(word.replaceAll("[\\[\\]()]", "").split("\\|", -1));
  }

  private static boolean isCommon(ArgSpec argument, CommandEntry entry) {
    if (!(argument instanceof OptionSpec option)) return false;
    String name = option.longestName();
    return COMMON.contains(name) || (name.equals("--idempotency-key") && !entry.isReading());
  }

  /// The parser resets only the arguments that remain, so the value stays.
  private static void imply(String word, CommandSpec command) {
    if (word.startsWith("-")) {
      find(word, command).setValue(true);
      return;
    }
    ArgSpec first = command.positionalParameters().getFirst();
    for (Object constant : first.type().getEnumConstants())
      if (constant.toString().equals(word)) first.setValue(constant);
  }

  private static PositionalParamSpec parameter(
      ArgSpec field, String label, int index, boolean isRequired) {
    return PositionalParamSpec.builder()
        .type(field.type())
        .getter(field.getter())
        .setter(field.setter())
        .hasInitialValue(false)
        .description(field.description())
        .paramLabel(label)
        .index(String.valueOf(index))
        .arity(isRequired ? "1" : "0..1")
        .required(isRequired)
        .build();
  }

  private static ArgSpec find(String name, CommandSpec command) {
    for (ArgSpec each : command.args()) {
      List<String> names =
          each instanceof OptionSpec option ? List.of(option.names()) : List.of(each.paramLabel());
      if (names.contains(name)) return each;
    }
    throw new IllegalStateException(
        "Expected %s to have the argument %s, but it does not".formatted(command.name(), name));
  }
}
