package io.skep.devtools.check;

import io.skep.analysis.check.CheckReport;
import io.skep.analysis.check.ModelCheck;
import io.skep.analysis.check.Rule;
import io.skep.cli.Terminal;
import io.skep.cli.output.Problem;
import io.skep.devtools.ModelCommand;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.expression.ProcessReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `skep check`.
@Command(
    name = "check",
    description = {
      "Checks processes, decisions and forms as one deployment, without a broker.",
      "Exits with 1 if a deployment would be rejected."
    })
public final class Check implements ModelCommand, Callable<Integer> {
  enum Format {
    TEXT,
    JSON,
    SARIF
  }

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Files, or directories with .bpmn, .dmn and .form files")
  private List<Path> files = List.of();

  @Option(names = "--format", paramLabel = "FORMAT", description = "text (default), json or sarif")
  private Format format = Format.TEXT;

  @Option(names = "--json", description = "The same as --format json")
  private boolean json;

  @Option(
      names = "--strict",
      description =
          "Exit with 1 if there are warnings, except those about tables and forms (the last six rules)")
  private boolean strict;

  @Option(
      names = "--fail-on-warning",
      description = "Exit with 1 if there is a warning of any rule")
  private boolean failsOnWarning;

  @Option(
      names = "--ignore",
      paramLabel = "RULE",
      split = ",",
      description = "Leave out the warnings of a rule, such as missing-form")
  private List<String> ignored = new ArrayList<>();

  @Option(
      names = "--max-steps",
      paramLabel = "N",
      description =
          "Stop the search of a process after N steps (default: "
              + ModelCheck.DEFAULT_MAX_STEPS
              + ")")
  private int maxSteps = ModelCheck.DEFAULT_MAX_STEPS;

  @Option(
      names = "--compare-rules",
      paramLabel = "RELEASE",
      description =
          "Also warn where a result differs under the model rules of a release, such as 0.4")
  private @Nullable String comparedRelease;

  private @Nullable CommandSpec command;
  private @Nullable ProcessReader reader;

  @Spec
  void describeRules(CommandSpec command) {
    this.command = command;
    command
        .usageMessage()
        .footerHeading("%nRules:%n")
        .footer(
            Stream.of(Rule.values())
                .map(rule -> "  %-21s%s".formatted(rule.id(), rule.description()))
                .toArray(String[]::new));
  }

  @Override
  public void use(ProcessReader reader) {
    this.reader = reader;
  }

  @Override
  public Integer call() {
    if (maxSteps < 1) throw new Problem.Misuse("Use --max-steps of 1 or more, not " + maxSteps);
    if (json && format == Format.SARIF)
      throw new Problem.Misuse("Use either --json or --format sarif, not both");
    List<Rule> rules = ignored.stream().map(Check::warningRule).toList();
    ModelRules compared = comparedRelease == null ? null : rulesNamed(comparedRelease);
    CheckReport report =
        ModelCheck.runAndCompare(
                CheckFiles.read(files), Objects.requireNonNull(reader), maxSteps, compared)
            .without(rules);
    String text =
        switch (json ? Format.JSON : format) {
          case TEXT -> CheckText.of(report);
          case JSON -> CheckJson.of(report).toPrettyString() + "\n";
          case SARIF -> CheckSarif.of(report).toPrettyString() + "\n";
        };
    Objects.requireNonNull(command).commandLine().getOut().print(text);
    int strictWarnings =
        report
            .without(Stream.of(Rule.values()).filter(rule -> !rule.failsStrict()).toList())
            .warnings();
    if (report.hasErrors()
        || (failsOnWarning && report.warnings() > 0)
        || (strict && strictWarnings > 0)) return Terminal.FAILED;
    if (strict && report.warnings() > 0)
      command
          .commandLine()
          .getErr()
          .println(
              "These warnings do not fail --strict. Use --fail-on-warning to fail for them too.");
    return 0;
  }

  private static ModelRules rulesNamed(String release) {
    ModelRules rules = ModelRules.named(release);
    if (rules != null) return rules;
    throw new Problem.Misuse(
        "Unknown rules '%s' after --compare-rules. Use one of %s"
            .formatted(release, ModelRules.names()));
  }

  private static Rule warningRule(String id) {
    List<Rule> rules = Stream.of(Rule.values()).filter(rule -> rule != Rule.DEPLOYMENT).toList();
    for (Rule rule : rules) if (rule.id().equals(id)) return rule;
    throw new Problem.Misuse(
        "Unknown rule '%2$s' after --ignore. Use one of %1$s"
            .formatted(String.join(", ", rules.stream().map(Rule::id).toList()), id));
  }
}
