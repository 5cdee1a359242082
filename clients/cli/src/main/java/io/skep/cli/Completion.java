package io.skep.cli;

import io.skep.api.Search;
import io.skep.api.model.ProcessDefinition;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "completion",
    description = {
      "Prints a completion script for bash and zsh. It also completes process IDs, from the gateway that the environment names. To load it, run:",
      "  source <(skep completion)"
    })
final class Completion implements Runnable {
  private static final int MAX_PROCESSES = 5_000;

  enum Shell {
    BASH,
    ZSH
  }

  @Spec private CommandSpec command;

  @Parameters(
      arity = "0..1",
      paramLabel = "SHELL",
      description = "bash or zsh; both get the same script")
  @SuppressWarnings("unused") // The library refuses other shells.
  private Shell shell = Shell.BASH;

  @Option(names = "--process-ids", description = "Print the process IDs instead, for the script")
  private boolean listsProcesses;

  @Mixin private Server server;

  @Override
  public void run() {
    PrintWriter out = command.commandLine().getOut();
    if (listsProcesses) processIds().forEach(out::println);
    else out.print(script());
    out.flush();
  }

  private Stream<String> processIds() {
    return new Search("process-definitions")
        .where("isLatestVersion", true).stream(server, ProcessDefinition::new)
            .limit(MAX_PROCESSES)
            .map(each -> Table.whole(each.processDefinitionId()))
            .distinct()
            .sorted();
  }

  private static String script() {
    CommandLine line = Terminal.describe();
    String takingProcess =
        below(line)
            .map(CommandLine::getCommandSpec)
            .filter(Completion::beginsWithProcess)
            .map(each -> '"' + each.qualifiedName().substring("skep ".length()) + '"')
            .collect(Collectors.joining("|"));
    for (String name : CommandNames.OF_THE_PROGRAM) line.addSubcommand(name, CommandSpec.create());
    return AutoComplete.bash("skep", line) + withProcesses(takingProcess);
  }

  /// Follows the library's script, whose function it calls for everything but a process ID.
  private static String withProcesses(String takingProcess) {
    return """

      function _complete_skep_or_process() {
        local current="${COMP_WORDS[$COMP_CWORD]}" id
        if [[ "$current" != -* ]]; then
          case "${COMP_WORDS[*]:1:$((COMP_CWORD - 1))}" in
            %s|*" --process"|*" --to-process")
              COMPREPLY=()
              while IFS= read -r id; do
                if [[ "$id" == "$current"* ]]; then COMPREPLY+=("$id"); fi
              done < <("${COMP_WORDS[0]}" completion --process-ids 2>/dev/null)
              return 0;;
          esac
        fi
        _complete_skep "$@"
      }
      complete -F _complete_skep_or_process -o default skep
      """
        .formatted(takingProcess);
  }

  private static Stream<CommandLine> below(CommandLine parent) {
    return parent.getSubcommands().values().stream()
        .flatMap(each -> Stream.concat(Stream.of(each), below(each)));
  }

  private static boolean beginsWithProcess(CommandSpec command) {
    List<PositionalParamSpec> parameters = command.positionalParameters();
    return !parameters.isEmpty() && parameters.getFirst().paramLabel().equals("PROCESS");
  }
}
