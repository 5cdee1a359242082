package io.skep.converter.source;

import io.skep.converter.Finding;
import io.skep.converter.Finding.Severity;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds unsupported uses of the Java API of Camunda 7, Operaton and CIB seven in source files. It
/// has no class path, so it follows the types that the files declare, and the chains of calls that
/// start there. Not thread-safe.
public final class SourceScan {
  private static final List<String> ENDINGS = List.of(".java", ".kt", ".groovy");

  /// What scripts and expressions can use without declaring it.
  private static final String SCRIPT_NAMES =
      "import org.camunda.bpm.engine.*; DelegateExecution execution; DelegateTask task; ";

  /// The type of the parameter of each functional interface.
  private static final Map<String, String> LAMBDAS =
      Map.of(
          "JavaDelegate", "DelegateExecution",
          "ExecutionListener", "DelegateExecution",
          "TaskListener", "DelegateTask");

  private static final Pattern ENGINE_EVENT =
      Pattern.compile("Delegate(Task|Execution)|(Task|Execution|History)Event|Historic\\w+Entity");

  /// The names with which a test builds an engine, or lets a library do so.
  private static final Pattern OWN_ENGINE =
      Pattern.compile(
          "\\w*(Process|Dmn)Engine(Coverage)?(Extension|Rule|RuleBuilder|RuleTest|TestCase)"
              + "|(create)?Standalone\\w*Configuration|buildProcessEngine");

  private static final int MOST_ARGUMENTS = 6;

  /// Stands for every type that is not the engine's.
  private static final String OTHER = "";

  /// The methods whose name does not show the interface that they return.
  private static final Map<String, String> RESULTS =
      Map.of(
          "createMessageCorrelation", "MessageCorrelationBuilder",
          "createProcessInstanceByKey", "ProcessInstantiationBuilder",
          "createProcessInstanceById", "ProcessInstantiationBuilder",
          "createSignalEvent", "SignalEventReceivedBuilder",
          "createDeployment", "DeploymentBuilder",
          "getExecution", "DelegateExecution",
          "getProcessEngineServices", "ProcessEngine");

  /// The methods of queries and builders that return something other than the receiver.
  private static final Pattern LAST_CALL =
      Pattern.compile(
          "list.*|unlimitedList|singleResult|count|execute.*|correlate.*|send|deploy.*|getResourceNames");

  private final CallTable calls = new CallTable();

  private final Set<String> ownClasses = new HashSet<>();

  /// The engine's services by the names that the application's files give them.
  private final Map<String, String> services = new HashMap<>();

  /// Whether the name is that of a Java, Kotlin or Groovy file.
  public static boolean reads(String fileName) {
    return ENDINGS.stream().anyMatch(fileName::endsWith);
  }

  /// Whether a file is in a directory such as `src/test` or `src/integrationTest`.
  public static boolean isTest(Path file) {
    Path path = file.toAbsolutePath().normalize();
    for (int i = path.getNameCount() - 2; i >= 0; i--)
      if (path.getName(i).toString().equals("src"))
        return path.getName(i + 1).toString().matches("it|.*[tT]est[^.]*");
    return false;
  }

  /// Remembers the classes and fields of a file, which the other files of its application can use.
  /// Call it for all of them before the first scan.
  public void declare(String source) {
    var file = new File(source, false);
    for (int i = 0; i < file.tokens.size(); i++)
      if (file.is(i, "class") || file.is(i, "interface")) ownClasses.add(file.text(i + 1));
    file.firstTypes.forEach(
        (name, type) -> {
          if (isService(type)) services.putIfAbsent(name, type);
        });
  }

  /// Returns the findings of main code, in the order of their lines. Any text is accepted.
  public List<Finding> scan(String source) {
    return new File(source, false).check();
  }

  /// The same for a test, which may move the clock. A test that builds its own engine has only the
  /// finding that says so.
  public List<Finding> scanTest(String source) {
    var file = new File(source, true);
    int at = 0;
    while (at < file.tokens.size() && !OWN_ENGINE.matcher(file.text(at)).matches()) at++;
    if (at == file.tokens.size()) return file.check();
    return List.of(
        new Finding(
            Severity.REVIEW,
            "",
            file.tokens.get(at).line(),
            "The test builds its own embedded engine with %s, so it proves nothing about Skep."
                .formatted(file.text(at)),
            "Make it a @SpringBootTest that injects the services, and add the dependency skep-camunda7-test."));
  }

  /// The same as [#scan] for a script or an expression of a model.
  public List<Finding> scanScript(String source) {
    return new File(SCRIPT_NAMES + source, false).check();
  }

  private static boolean isService(String type) {
    return type.endsWith("Service") || type.equals("ProcessEngine");
  }

  private final class File {
    private final List<Token> tokens;
    private final boolean isTest;
    private final Set<Finding> findings = new LinkedHashSet<>();

    /// Whether an imported simple name is the engine's.
    private final Map<String, Boolean> imports = new HashMap<>();

    private final Map<String, String> firstTypes = new HashMap<>();

    /// The types of the lambda parameters that get a query's results, by their token.
    private final Map<Integer, String> itemParameters = new HashMap<>();

    private boolean importsEnginePackage;

    File(String source, boolean isTest) {
      this.tokens = Token.split(source);
      this.isTest = isTest;
      readImports();
      readDeclarations();
    }

    List<Finding> check() {
      readCalls();
      if (imports.containsValue(true)) findings.addAll(FailingUses.in(tokens));
      for (int i = 0; i < tokens.size(); i++) {
        if (is(i - 1, "@") && text(i).endsWith("EventListener")) checkEventListener(i);
        if (!isTest && is(i, "ClockUtil") && is(i + 1, ".")) checkClock(i + 2);
      }
      return findings.stream().sorted(Comparator.comparingInt(Finding::line)).toList();
    }

    /// A name that is written with its package counts as imported.
    void readImports() {
      for (int i = 0; i < tokens.size(); i++) {
        boolean isImport = is(i - 1, "import") || (is(i - 2, "import") && is(i - 1, "static"));
        if (isImport ? is(i, "static") : !is(i, "org") || is(i - 1, "package")) continue;
        int last = i;
        var name = new StringBuilder(text(last));
        while (is(last + 1, ".") && (isImport || !isTypeName(last))) {
          last += 2;
          name.append('.').append(text(last));
        }
        String inEngine = EnginePackages.relativeName(name.toString());
        if (inEngine == null) {
          if (isImport) imports.put(text(last), false);
          continue;
        }
        if (inEngine.startsWith("bpm.client.")) {
          // The external task client has an ExternalTaskService of its own.
          imports.put(text(last), false);
        } else {
          imports.putIfAbsent(text(last), true);
          importsEnginePackage |= is(last, "*") && inEngine.startsWith("bpm.engine.");
        }
        Finding finding = EnginePackages.check(name.toString(), inEngine, tokens.get(i).line());
        if (finding != null) findings.add(finding);
      }
    }

    /// Looks at the annotation's arguments and the method's parameters.
    private void checkEventListener(int annotation) {
      for (int i = annotation; i < tokens.size(); i++) {
        if (is(i, "{") && !is(i - 1, "=") && !is(i - 1, "(")) return;
        if (!ENGINE_EVENT.matcher(text(i)).matches() || !isImported(text(i))) continue;
        report(
            Severity.HANDWORK,
            annotation,
            "The starter publishes no %s to an @EventListener, and refuses to start with this one."
                .formatted(text(i)),
            "Use a listener in the model or an exporter instead.");
        return;
      }
    }

    private void checkClock(int method) {
      if (!text(method).matches("setCurrentTime|offset|reset(Clock)?")) return;
      report(
          Severity.REVIEW,
          method,
          "ClockUtil.%s moves Skep's clock only in tests.".formatted(text(method)),
          "Remove the call from the main code.");
    }

    /// A field can be declared after its use.
    void readDeclarations() {
      for (int i = 0; i < tokens.size(); i++) {
        String type = declaredType(i);
        if (type != null && isEngineType(type)) firstTypes.putIfAbsent(text(i), type);
      }
    }

    /// A name has the type of its latest declaration.
    void readCalls() {
      var types = new HashMap<String, String>();
      if (tokens.stream().anyMatch(token -> token.text().equals("extends"))) types.putAll(services);
      types.putAll(firstTypes);
      String lambdaParameter = null;
      for (int i = 0; i < tokens.size(); i++) {
        String declared = declaredType(i);
        if (declared != null) types.put(text(i), isEngineType(declared) ? declared : OTHER);
        if (isName(i + 1) && (is(i + 2, "(") || is(i + 2, "=")) && isTypeName(i))
          lambdaParameter = isImported(text(i)) ? LAMBDAS.get(text(i)) : null;
        if (declared == null && isBeforeArrow(i))
          types.put(text(i), itemParameters.getOrDefault(i, OTHER));
        if (lambdaParameter != null && isLambdaParameter(i)) {
          types.put(text(i), lambdaParameter);
          lambdaParameter = null;
        }
        boolean isMember = is(i - 1, ".") && !is(i - 2, "this");
        boolean isGetter = is(i + 1, "(") && is(i + 2, ")");
        String type = isGetter ? serviceNamed(text(i)) : isMember ? null : typeOf(text(i), types);
        if (type == null || type.equals(OTHER)) continue;
        String result = follow(type, isGetter ? i + 3 : i + 1);
        int start = i;
        while (is(start - 1, ".")) start -= 2;
        if (is(start - 1, "=") && is(start - 3, "var"))
          types.put(text(start - 2), result == null ? OTHER : result);
      }
    }

    /// Whether the token is one of a lambda's parameters, which hide earlier names.
    private boolean isBeforeArrow(int at) {
      if (!isName(at)) return false;
      int next = at + 1;
      while (is(next, ",") && isName(next + 1) && next < at + 2 * MOST_ARGUMENTS) next += 2;
      if (is(next, ")")) next++;
      else if (next > at + 1) return false;
      return is(next, "-") && is(next + 1, ">");
    }

    /// The same for the only parameter of a lambda that is returned or assigned.
    private boolean isLambdaParameter(int at) {
      int before = is(at - 1, "(") ? at - 2 : at - 1;
      int arrow = is(at + 1, ")") ? at + 2 : at + 1;
      return (is(before, "return") || is(before, "=")) && is(arrow, "-") && is(arrow + 1, ">");
    }

    /// A script has each service as a bean.
    private @Nullable String typeOf(String name, Map<String, String> types) {
      String type = types.get(name);
      return type == null && importsEnginePackage && !isCapitalized(name)
          ? serviceNamed(name)
          : type;
    }

    /// The service that a name such as `getTaskService` or `taskService` stands for, unless the
    /// application or a library has a class of the same name.
    private @Nullable String serviceNamed(String name) {
      if (!name.endsWith("Service") || isCapitalized(name)) return null;
      String bare = name.replaceFirst("^get", "");
      String type = Character.toUpperCase(bare.charAt(0)) + bare.substring(1);
      boolean isLikely = imports.containsValue(true) || services.containsValue(type);
      boolean isEngines = imports.getOrDefault(type, isLikely && !ownClasses.contains(type));
      return isEngines && calls.has(type) ? type : null;
    }

    /// The type, if the token is the name in `Type name` or in Kotlin's `name: Type`.
    private @Nullable String declaredType(int at) {
      if (!tokens.get(at).isName() || is(at + 1, "(")) return null;
      if (isTypeName(at - 1) && tokens.get(at - 1).line() == tokens.get(at).line())
        return text(at - 1);
      return is(at + 1, ":") && isTypeName(at + 2) && !is(at + 3, ".") ? text(at + 2) : null;
    }

    private boolean isTypeName(int at) {
      return isCapitalized(text(at)) && !is(at - 1, "@");
    }

    private boolean isImported(String type) {
      return imports.getOrDefault(type, importsEnginePackage && !ownClasses.contains(type));
    }

    private boolean isEngineType(String type) {
      return isImported(type) && calls.has(type);
    }

    /// Checks `.a(...).b(...)` until a result has an unknown type.
    ///
    /// @return the type of the last result; null if it is unknown
    private @Nullable String follow(String receiver, int from) {
      String type = receiver;
      int at = from;
      while (type != null) {
        while (is(at, "?") || is(at, "!")) at++;
        if (is(at, ":") && is(at + 1, ":") && isName(at + 2)) {
          checkReference(type, at + 2);
          return null;
        }
        if (!is(at, ".") || !isName(at + 1)) return type;
        String method = text(at + 1);
        int end = at + 2;
        if (!is(end, "(")) {
          // Kotlin and Groovy call getters as properties.
          type =
              resultOf(type, "get" + Character.toUpperCase(method.charAt(0)) + method.substring(1));
          at = end;
          continue;
        }
        int arguments = is(end + 1, ")") ? 0 : 1;
        for (int depth = 0; end < tokens.size(); end++) {
          if ("([{".contains(text(end))) depth++;
          else if (")]}".contains(text(end))) depth--;
          else if (depth == 1 && is(end, ",") && !isBetweenTypeArguments(end)) arguments++;
          if (depth == 0) break;
        }
        String alternative = calls.alternative(type, method, arguments);
        if (alternative != null) {
          reportCall(type, at + 1, alternative);
          return null;
        }
        String item = type.replaceFirst("Query$", "");
        boolean givesItems = !item.equals(type) && calls.has(item);
        if (givesItems && method.matches("list.*|unlimitedList")) followList(item, end + 1);
        type = givesItems && method.equals("singleResult") ? item : resultOf(type, method);
        at = end + 1;
      }
      return null;
    }

    /// Checks what `.get(0)` or the first lambda does with the items of a list.
    private void followList(String item, int from) {
      int at = is(from + 1, "stream") ? from + 4 : from;
      if (!is(at, ".") || !is(at + 2, "(")) return;
      int parameter = is(at + 3, "(") ? at + 4 : at + 3;
      if (isBeforeArrow(parameter)) itemParameters.put(parameter, item);
      else if (is(at + 1, "get") && is(at + 4, ")")) follow(item, at + 5);
    }

    /// A method reference does not show its number of arguments.
    private void checkReference(String type, int method) {
      String alternative = null;
      for (int arguments = 0; arguments <= MOST_ARGUMENTS; arguments++) {
        alternative = calls.alternative(type, text(method), arguments);
        if (alternative == null) return;
      }
      if (alternative != null) reportCall(type, method, alternative);
    }

    private void reportCall(String type, int method, String alternative) {
      report(
          Severity.HANDWORK,
          method,
          "The starter does not support %s.%s.".formatted(type, text(method)),
          alternative);
    }

    /// The comma in `new HashMap<String, Object>()`.
    private boolean isBetweenTypeArguments(int at) {
      return is(at - 2, "<") && isTypeName(at - 1) && isTypeName(at - 3);
    }

    private @Nullable String resultOf(String type, String method) {
      if (type.endsWith("Query") || type.endsWith("Builder"))
        return LAST_CALL.matcher(method).matches() ? null : type;
      String result = RESULTS.getOrDefault(method, method.replaceFirst("^(get|create)", ""));
      return isCapitalized(result) && calls.has(result) ? result : null;
    }

    private static boolean isCapitalized(String name) {
      return !name.isEmpty() && Character.isUpperCase(name.charAt(0));
    }

    private void report(Severity severity, int at, String message, String advice) {
      findings.add(new Finding(severity, "", tokens.get(at).line(), message, advice));
    }

    private boolean isName(int at) {
      return at < tokens.size() && tokens.get(at).isName();
    }

    private boolean is(int at, String text) {
      return text(at).equals(text);
    }

    private String text(int at) {
      return at < 0 || at >= tokens.size() ? "" : tokens.get(at).text();
    }
  }
}
