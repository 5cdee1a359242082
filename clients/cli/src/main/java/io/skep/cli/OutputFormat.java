package io.skep.cli;

import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// `-o json`, which other tools use for what Skep calls `--json`.
final class OutputFormat {
  private static final String LABEL = "FORMAT";

  private OutputFormat() {}

  /// Adds the option if the arguments use it, and the command has no `-o` of its own. Adding it
  /// always would make the parser refuse values that begin with `-o`.
  static void add(CommandSpec command, List<String> arguments) {
    boolean isUsed =
        arguments.stream().anyMatch(each -> each.matches("(-o|--output)(=.*)?|-ojson"));
    if (!isUsed || command.findOption("-o") != null || command.findOption("--json") == null) return;
    command.addOption(
        OptionSpec.builder("-o", "--output").paramLabel(LABEL).type(String.class).build());
  }

  /// Sets the flag that the option stands for.
  ///
  /// @throws ParameterException if the command has no such format
  static void apply(ParseResult parsed) {
    OptionSpec option = parsed.matchedOption("-o");
    if (option == null || !option.paramLabel().equals(LABEL)) return;
    String format = option.getValue();
    if (format.equals("table")) return;
    CommandSpec command = parsed.commandSpec();
    if (!format.equals("json"))
      throw new ParameterException(
          command.commandLine(), "Use -o json or -o table, not '%s'".formatted(format));
    command.findOption("--json").setValue(true);
  }
}
