package io.skep.cli.statistics;

import io.skep.cli.output.Csv;
import java.time.ZoneId;
import picocli.CommandLine.Option;

/// The option that chooses the format of a CSV file.
final class CsvFormat {
  @Option(
      names = "--german",
      description =
          "Write CSV for a German spreadsheet: semicolons, decimal commas, and times in the time zone of this computer")
  private boolean isGerman;

  boolean isGerman() {
    return isGerman;
  }

  Csv csv() {
    return new Csv(isGerman ? ZoneId.systemDefault() : null);
  }
}
