package io.skep.cli.names;

import io.skep.api.ClientException;
import io.skep.cli.argument.Tenant;
import io.skep.cli.connection.Server;
import io.skep.cli.output.NearestName;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/// After a command that matched nothing, warns of each name in its arguments that does not exist.
/// This changes neither the command's standard output nor its exit code.
public final class UnknownNames {
  /// They succeed with any name, so their result does not show a typo.
  private static final Set<String> ALWAYS_CHECKED =
      Set.of(
          "pause-jobs",
          "resume-jobs",
          "limit",
          "retry-policy",
          "start-timers",
          "workers",
          "publish",
          "broadcast",
          "assign",
          "claim",
          "member",
          "grant",
          "why",
          "durations",
          "throughput",
          "restart",
          "erase",
          "export",
          "export-csv",
          "migrate",
          "modify");

  /// Arguments of the form `user:ada`.
  private static final Set<String> OWNERS = Set.of("OWNER", "HOLDER", "MEMBER", "WHAT");

  private static final Map<String, NameKind> OWNER_KINDS =
      Map.of(
          "user", NameKind.USER,
          "group", NameKind.GROUP,
          "role", NameKind.ROLE,
          "tenant", NameKind.TENANT);

  private static final int MAX_NAMES = 10;

  private record Name(NameKind kind, String text) {}

  private UnknownNames() {}

  /// Prints the warnings to standard error.
  ///
  /// @param parsed the arguments of a command that has run
  /// @param failure what the command threw; `null` if it succeeded
  public static void report(ParseResult parsed, @Nullable Exception failure) {
    CommandSpec command = parsed.commandSpec();
    Server server = mixin(command, Server.class);
    Output output = outputOf(command);
    // The names of an import are those of its source.
    if (server == null || output == null || nameOfClass(command).equals("import")) return;
    Tenant used = mixin(command, Tenant.class);
    if (used != null && failure instanceof Problem.Refusal refusal && refusal.isForbidden())
      OwnTenants.suggest(used, server, output);
    boolean isSuspect =
        failure == null
            ? output.hasMatchedNothing() || ALWAYS_CHECKED.contains(nameOfClass(command))
            : mayComeFromAName(failure);
    if (!isSuspect) return;
    Set<Name> names = namesIn(parsed);
    OptionSpec tenantOption = command.findOption("--tenant");
    String tenant = tenantOption == null ? null : tenantOption.getValue();
    List<Name> processes = names.stream().filter(name -> name.kind == NameKind.PROCESS).toList();
    var existing =
        new ExistingNames(server, tenant, processes.size() == 1 ? processes.getFirst().text : null);
    try {
      for (Name name : names.stream().limit(MAX_NAMES).toList()) report(name, existing, output);
    } catch (Problem | ClientException _) {
      // The caller may not search, or there is no history. The command's own result stands.
    }
  }

  private static void report(Name name, ExistingNames existing, Output output) {
    ExistingNames.Others others = existing.insteadOf(name.kind, name.text);
    if (others == null) return;
    String hint = NearestName.hint(name.text, others.names());
    if (hint.isEmpty() && (name.kind.mayBeExternal() || !others.isCertain())) return;
    String tenant = existing.tenant();
    boolean namesTenant =
        tenant != null && !tenant.equals("<default>") && !name.kind.mayBeExternal();
    output.warn(
        "Warning: found no %s '%s'%s.%s"
            .formatted(
                name.kind.noun(),
                Table.printable(name.text),
                namesTenant ? " in tenant '" + tenant + "'" : "",
                hint));
  }

  /// A command that exports a file has no `--json`, and so no output of its own to warn through.
  private static @Nullable Output outputOf(CommandSpec command) {
    Output own = mixin(command, Output.class);
    return own == null && ALWAYS_CHECKED.contains(nameOfClass(command)) ? Output.of(command) : own;
  }

  /// The name in the annotation, which is the same for all verbs and names of the class.
  private static String nameOfClass(CommandSpec command) {
    Command annotation = command.userObject().getClass().getAnnotation(Command.class);
    return annotation == null ? "" : annotation.name();
  }

  private static boolean mayComeFromAName(Exception failure) {
    if (failure instanceof Problem.Refusal refusal)
      return !refusal.isForbidden() && !refusal.isPassing() && !refusal.isUnauthenticated();
    // One with a cause is about the connection.
    return !(failure instanceof Problem.Misuse)
        && failure instanceof Problem
        && failure.getCause() == null;
  }

  private static Set<Name> namesIn(ParseResult parsed) {
    var names = new LinkedHashSet<Name>();
    for (ArgSpec argument : parsed.matchedArgs()) {
      NameKind kind = NameKind.of(nameOfClass(parsed.commandSpec()), argument);
      for (String value : argument.originalStringValues()) {
        if (kind != null) parts(kind, value).forEach(text -> names.add(new Name(kind, text)));
        String[] owner = value.split(":", 2);
        NameKind ofOwner = OWNER_KINDS.get(owner[0].toLowerCase(Locale.ROOT));
        if (OWNERS.contains(argument.paramLabel()) && owner.length == 2 && ofOwner != null)
          names.add(new Name(ofOwner, owner[1]));
      }
    }
    return names;
  }

  /// Without patterns, expressions, keys and `@me`. Elements come as `SOURCE=TARGET` or `ID@KEY`
  /// too.
  private static Stream<String> parts(NameKind kind, String value) {
    Stream<String> parts =
        kind == NameKind.ELEMENT ? Stream.of(value.split("[=@]", -1)) : Stream.of(value);
    return parts.filter(part -> !part.isBlank() && !part.matches("(?s)@me|=.*|\\d+|.*[*?].*"));
  }

  private static <T> @Nullable T mixin(CommandSpec command, Class<T> type) {
    return mixinsOf(command).filter(type::isInstance).map(type::cast).findFirst().orElse(null);
  }

  /// A mixin can have mixins of its own.
  private static Stream<Object> mixinsOf(CommandSpec command) {
    Collection<CommandSpec> own = command.mixins().values();
    return Stream.concat(
        own.stream().map(CommandSpec::userObject), own.stream().flatMap(UnknownNames::mixinsOf));
  }
}
