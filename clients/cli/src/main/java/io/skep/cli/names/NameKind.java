package io.skep.cli.names;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/// What an argument names. It follows from the option's name or the parameter's label, so a new
/// command that uses the usual ones is covered.
enum NameKind {
  PROCESS("deployed process with the ID"),
  ELEMENT("element with the ID"),
  JOB_TYPE("model or job with the type"),
  MESSAGE("model or subscription with the message name"),
  SIGNAL("model with the signal name"),
  DECISION("deployed decision with the ID"),
  RESOURCE("deployed file with the ID"),
  TENANT("tenant with the ID"),
  USER("user with the name"),
  GROUP("group with the ID"),
  ROLE("role with the ID");

  /// By the argument alone, or with its command if others use it differently.
  private static final Map<String, NameKind> OF_ARGUMENTS =
      Map.ofEntries(
          Map.entry("--process", PROCESS),
          Map.entry("--to-process", PROCESS),
          Map.entry("PROCESS", PROCESS),
          Map.entry("--element", ELEMENT),
          Map.entry("restart --at", ELEMENT),
          Map.entry("modify --move", ELEMENT),
          Map.entry("modify --activate", ELEMENT),
          Map.entry("modify --terminate", ELEMENT),
          Map.entry("migrate --map", ELEMENT),
          Map.entry("jobs --type", JOB_TYPE),
          Map.entry("pause-jobs --type", JOB_TYPE),
          Map.entry("resume-jobs --type", JOB_TYPE),
          Map.entry("limit TYPE", JOB_TYPE),
          Map.entry("retry-policy TYPE", JOB_TYPE),
          Map.entry("workers TYPE", JOB_TYPE),
          Map.entry("MESSAGE", MESSAGE),
          Map.entry("messages NAME", MESSAGE),
          Map.entry("SIGNAL", SIGNAL),
          Map.entry("DECISION|KEY", DECISION),
          Map.entry("--decision", DECISION),
          Map.entry("DECISION|=EXPRESSION", DECISION),
          Map.entry("resources ID", RESOURCE),
          Map.entry("--tenant", TENANT),
          Map.entry("USER", USER),
          Map.entry("--assignee", USER),
          Map.entry("--actor", USER),
          Map.entry("--group", GROUP));

  private final String noun;

  NameKind(String noun) {
    this.noun = noun;
  }

  /// Returns `null` if the argument is not such a name.
  static @Nullable NameKind of(String command, ArgSpec argument) {
    String name =
        argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    return OF_ARGUMENTS.getOrDefault(command + " " + name, OF_ARGUMENTS.get(name));
  }

  /// Stands between "Found no" and the name.
  String noun() {
    return noun;
  }

  /// Whether a name can be valid without being stored, because an identity provider has it.
  boolean mayBeExternal() {
    return this == USER || this == GROUP || this == TENANT;
  }
}
