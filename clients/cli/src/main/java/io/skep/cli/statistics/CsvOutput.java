package io.skep.cli.statistics;

import io.skep.cli.output.Csv;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The options with which a command prints its figures as CSV.
final class CsvOutput {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(names = "--csv", description = "Print the result as CSV")
  private boolean isCsv;

  @Mixin private CsvFormat format;

  /// Whether CSV is wanted.
  ///
  /// @throws Problem.Misuse if JSON is wanted too
  boolean isWanted(Output output) {
    boolean isWanted = isCsv || format.isGerman();
    if (isWanted && output.isJson()) throw new Problem.Misuse("Use either CSV or --json, not both");
    return isWanted;
  }

  /// Prints the file, and the warnings as errors, which keeps them out of it.
  void print(List<String> names, List<List<Object>> rows, Coverage coverage, Output output) {
    Csv csv = format.csv();
    PrintWriter out = command.commandLine().getOut();
    out.print(csv.head(names));
    for (List<Object> row : rows) out.print(csv.line(row));
    if (out.checkError()) throw new Problem("Cannot write the output: it is closed or full");
    coverage.warnings().forEach(output::warn);
  }
}
