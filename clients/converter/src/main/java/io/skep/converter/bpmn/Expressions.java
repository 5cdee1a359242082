package io.skep.converter.bpmn;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.converter.ConversionOptions;
import io.skep.converter.juel.Feel;
import io.skep.converter.juel.Feel.Binding;
import io.skep.converter.juel.Juel;
import io.skep.converter.juel.JuelParser;
import io.skep.converter.juel.Translator;
import io.skep.converter.juel.Translator.Translation;
import io.skep.converter.juel.UntranslatableException;
import io.skep.converter.report.Report;
import io.skep.converter.report.Translations;
import io.skep.converter.xml.Element;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Translates the expressions and scripts of a model, each with the names that its place knows.
final class Expressions {
  private static final Map<String, String> COUNTERS =
      Map.of(
          "nrOfInstances", "numberOfInstances",
          "nrOfActiveInstances", "numberOfActiveInstances",
          "nrOfCompletedInstances", "numberOfCompletedInstances");
  private static final Feel FROM_ZERO =
      new Feel("loopCounter - 1", Feel.Type.NUMBER, false, Binding.SUM);
  private static final String NO_JOB = "because no listener job can compute it here";

  private final ConversionOptions options;
  private final ApplicationJobs jobs;
  private final Report report;
  private final Translations translations;
  private final IdentityHashMap<Element, Feel> loopSizes = new IdentityHashMap<>();
  private final Set<String> read = new LinkedHashSet<>();
  private Map<String, Feel> extraNames = Map.of();

  Expressions(ConversionOptions options, ApplicationJobs jobs, Report report) {
    this.options = options;
    this.jobs = jobs;
    this.report = report;
    translations = new Translations(report, options.starter());
  }

  /// From now on expressions in the activity know `loopCounter` and `nrOfInstances`.
  void enterLoop(Element activity, Feel size) {
    loopSizes.put(activity, size);
  }

  /// Translates with further names.
  <T> T with(Map<String, Feel> names, Supplier<T> translation) {
    extraNames = names;
    try {
      return translation.get();
    } finally {
      extraNames = Map.of();
    }
  }

  /// The variables that expressions have read since [#forgetRead].
  Set<String> read() {
    return read;
  }

  void forgetRead() {
    read.clear();
  }

  /// For an attribute that takes text or an expression: text stays text.
  String attribute(Element at, String source) {
    boolean isText = !JuelParser.hasExpression(source) && !source.startsWith("=");
    return isText ? source : "=" + feel(at, source).text();
  }

  /// @param source text, with or without `${...}`
  Feel feel(Element at, String source) {
    Feel result =
        needsApplication(at, source)
            ? inApplication(at, source, ApplicationJobs.expression(source))
            : null;
    if (result != null) return result;
    Juel untyped = isPassedIn(at) ? withoutTypeInFeel(at, source) : null;
    if (untyped != null) reportLostType(at, source, untyped, NO_JOB);
    jobs.translated(at, source);
    return feel(at, source, () -> JuelParser.parse(source));
  }

  Feel feel(Element at, String source, Supplier<Juel> syntax) {
    Translation translation = translations.translate(at, source, syntax, namesAt(at));
    read.addAll(translation.variables());
    for (String name : translation.variables()) {
      // The FEEL is kept, because a variable of that name would hide the bean.
      if (!options.beans().contains(name) || source.equals(name)) continue;
      report.handwork(
          at,
          "%s names the bean '%s' where no listener job can run, so the name is read as a variable."
              .formatted(Report.quote(source), name),
          "If the bean is meant, have an earlier task store the value in a variable.");
    }
    if (translation.variables().contains("nrOfInstances") && !at.is("completionCondition")) {
      report.review(
          at,
          "nrOfInstances is recomputed from the loop's collection or cardinality.",
          "Check that these do not change while the loop runs.");
    }
    if (!translation.variables().isEmpty()) checkDecimals(at, source, syntax.get());
    return translation.feel();
  }

  /// With the starter, a mapping that stores a number has a job or a finding about its type
  /// instead.
  private void checkDecimals(Element at, String source, Juel value) {
    boolean isMapping = isPassedIn(at) || at.is("out") || isWithin(at, "outputParameter");
    if (options.starter() && isMapping && JavaTypes.isNeededFor(value)) return;
    if (!JavaTypes.mayCalculateDecimal(value)) return;
    report.review(
        at,
        "%s is calculated with doubles, in which 0.1 + 0.2 is greater than 0.3. Camunda 7 calculated exactly if a value was a BigDecimal."
            .formatted(Report.quote(source)),
        "If a value is a BigDecimal, such as an amount of money, have a task store the result in a variable first, or use whole cents.");
  }

  /// A variable that may be missing.
  Feel variable(Element at, String name) {
    return feel(at, name, () -> Translator.optional(name));
  }

  /// Whether it can be translated, and shows no sign of a bean. Reports nothing.
  boolean needsNoJava(Element at, Juel syntax) {
    try {
      Translation translation = Translator.translate(syntax, namesAt(at));
      return Collections.disjoint(translation.variables(), options.beans())
          && translation.doubts().stream().noneMatch(doubt -> doubt.contains("bean"));
    } catch (UntranslatableException _) {
      return false;
    }
  }

  /// Whether the starter has to compute a value that becomes a variable, to keep its Java type.
  ///
  /// @param value must satisfy [#needsNoJava]
  boolean needsJavaType(Element at, Juel value) {
    return options.starter() && JavaTypes.isNeededFor(value) && canComputeType(at, value);
  }

  /// Java code cannot read the counts of a loop, or the response of a connector.
  private boolean canComputeType(Element at, Juel value) {
    return extraNames.isEmpty()
        && !JavaTypes.isJodaTime(value)
        && Collections.disjoint(variablesOf(at, value), COUNTERS.keySet());
  }

  private Set<String> variablesOf(Element at, Juel value) {
    return Translator.translate(value, namesAt(at)).variables();
  }

  /// The syntax of a stored value that FEEL can compute, but only without its Java type. Null for
  /// any other value, and without the starter.
  private @Nullable Juel withoutTypeInFeel(Element at, String source) {
    if (!options.starter() || !extraNames.isEmpty()) return null;
    try {
      Juel syntax = JuelParser.parse(source);
      boolean isCopied = JavaTypes.isCopy(syntax) && !isInCollection(at);
      return JavaTypes.isNeededFor(syntax) && !isCopied && needsNoJava(at, syntax) ? syntax : null;
    } catch (UntranslatableException _) {
      return null;
    }
  }

  /// Whether it is a part of a parameter's list or map. A connector needs no Java types.
  private static boolean isInCollection(Element at) {
    return (isWithin(at, "list") || isWithin(at, "map")) && !isWithin(at, "connector");
  }

  private static boolean isWithin(Element at, String name) {
    for (Element each = at; each != null; each = each.parent()) if (each.is(name)) return true;
    return false;
  }

  /// Reports a stored value that has become FEEL, if that loses its Java type.
  void checkType(Element at, String source, Juel value) {
    if (options.starter() && JavaTypes.isNeededFor(value))
      reportLostType(at, source, value, NO_JOB);
  }

  /// The FEEL for the type of an output parameter or a `camunda:out` that computes a number or a
  /// date. Null for any other mapping.
  @Nullable String computedType(Element mapping) {
    boolean isPlain = mapping.is("outputParameter") && mapping.children().isEmpty();
    if (!isPlain && !mapping.is("out")) return null;
    Juel value =
        withoutTypeInFeel(mapping, isPlain ? mapping.text() : mapping.get("sourceExpression"));
    Juel type = value == null || JavaTypes.mayBeHarmless(value) ? null : ComputedTypes.of(value);
    return type == null ? null : Translator.translate(type, namesAt(mapping)).feel().text();
  }

  private void reportLostType(Element at, String source, Juel value, String reason) {
    if (computedType(at) != null) {
      if (!ComputedTypes.isCertain(value))
        report.review(
            at,
            "The value of %s gets its Java type from its variables %s. A BigDecimal is then calculated as a double and loses its scale, and an object's property counts as a Long or a Double."
                .formatted(Report.quote(source), reason),
            "If that matters, have a task store the value in a variable first, and copy that.");
      return;
    }
    String message =
        "The value of %s loses its Java type %s. A Long is then read as an Integer, a BigDecimal as a Double, and a Date as a String."
            .formatted(Report.quote(source), reason);
    String advice =
        "Unless the value is a String, a Boolean or an Integer, have a task store it in a variable first and copy that, or declare its type in skep.camunda7.variable-types.";
    if (JavaTypes.mayBeHarmless(value)) report.review(at, message, advice);
    else report.handwork(at, message, advice);
  }

  /// Leaves an output parameter's list or map to the application, if a part of it needs that.
  @Nullable Feel collectionInApplication(Element parameter) {
    List<Element> parts = parameter.tree();
    if (hasFeelScript(parameter)
        || parts.stream().noneMatch(part -> isInCollection(part) && needsApplication(part)))
      return null;
    return inApplication(parameter, parameter.get("name"), ApplicationJobs.valueOf(parameter));
  }

  /// Has the application compute an output parameter too, if its FEEL loses a Java type. The FEEL
  /// remains for an interruption, at which no job runs.
  ///
  /// @param earlier the variables that earlier mappings set, which the job would not see
  /// @return the local variable with the job's result, or null if there is no job
  @Nullable String typedOutput(Element node, Element parameter, List<String> earlier) {
    String source = "";
    Juel untyped = null;
    boolean isPossible =
        !hasFeelScript(parameter)
            && Collections.disjoint(Mappings.wordsInExpressions(parameter), earlier);
    for (Element part : parameter.tree()) {
      Juel syntax = withoutTypeInFeel(part, part.text());
      if (syntax == null) continue;
      if (untyped == null
          || (JavaTypes.mayBeHarmless(untyped) && !JavaTypes.mayBeHarmless(syntax))) {
        source = part.text();
        untyped = syntax;
      }
      isPossible &= canComputeType(part, syntax);
    }
    if (untyped == null) return null;
    String variable =
        isPossible ? jobs.evaluate(parameter, ApplicationJobs.valueOf(parameter)) : null;
    if (variable == null) reportLostType(parameter, source, untyped, NO_JOB);
    else if (JavaTypes.canBeInterrupted(node))
      reportLostType(parameter, source, untyped, "if an event interrupts the activity");
    else reportJob(parameter, Report.quote(source));
    return variable;
  }

  /// Has the application compute a `camunda:out` again when the call activity completes, if its
  /// FEEL loses a Java type.
  ///
  /// @param isFinal false if a later mapping can replace the value
  /// @return the local variable in which the job expects the variables that the expression reads,
  ///   or null if there is no job
  @Nullable String typedResult(Element call, Element out, boolean isFinal) {
    String source = out.get("sourceExpression");
    Juel syntax = withoutTypeInFeel(out, source);
    if (syntax == null) return null;
    Translation translation = Translator.translate(syntax, namesAt(out));
    // The job runs in the calling instance, which has its own counter and keys.
    if (!isFinal
        || !canComputeType(out, syntax)
        || translation.variables().contains("loopCounter")
        || translation.feel().text().contains("camunda.processInstance")) {
      reportLostType(out, source, syntax, NO_JOB);
      return null;
    }
    if (JavaTypes.canPassEventOn(call))
      reportLostType(out, source, syntax, "if the called process throws an error or an escalation");
    else reportJob(out, Report.quote(source));
    return jobs.evaluateResult(
        call, out.get("target").strip(), Model.isTrue(out.get("local")), source);
  }

  /// A loop's collection, whose items become variables.
  Feel items(Element loop, String source) {
    Juel syntax = withoutTypeInFeel(loop, source);
    if (syntax == null || JavaTypes.isSpinList(syntax)) return feel(loop, source);
    Feel result =
        canComputeType(loop, syntax)
            ? inApplication(loop, source, ApplicationJobs.expression(source))
            : null;
    if (result != null) return result;
    reportLostType(loop, source, syntax, NO_JOB);
    return feel(loop, source);
  }

  private static boolean hasFeelScript(Element parameter) {
    return parameter.tree().stream()
        .anyMatch(part -> part.get("scriptFormat").equalsIgnoreCase("feel"));
  }

  /// Leaves an input parameter to the application if it needs the application, or if an earlier one
  /// does: listeners run after all input mappings, and the order of the parameters must be kept.
  ///
  /// @return false if the parameter is to become an input mapping
  boolean evaluatesInApplication(Element node, Element parameter) {
    if (!options.starter() || !Listeners.supports(node, "start")) return false;
    List<Element> parts = parameter.tree();
    if (hasFeelScript(parameter)) return false;
    if (!jobs.evaluatesInputs(node) && parts.stream().noneMatch(this::needsApplication))
      return false;
    jobs.evaluateInput(node, parameter.get("name"), ApplicationJobs.valueOf(parameter));
    reportJob(parameter, "The input parameter " + Report.quote(parameter.get("name")));
    return true;
  }

  private boolean needsApplication(Element part) {
    return (part.is("script") && isForApplication(part.get("scriptFormat"), part.get("resource")))
        || needsApplication(part, part.text())
        || needsApplication(part, part.get("key"));
  }

  private boolean needsApplication(Element at, String source) {
    try {
      if (!options.starter()) return false;
      Juel syntax = JuelParser.parse(source);
      if (!needsNoJava(at, syntax)) return true;
      return isPassedIn(at) && withoutTypeInFeel(at, source) != null && canComputeType(at, syntax);
    } catch (UntranslatableException _) {
      // The application could not parse it either.
      return false;
    }
  }

  private static boolean isPassedIn(Element at) {
    return isWithin(at, "inputParameter") || (at.is("in") && at.get("businessKey").isBlank());
  }

  private boolean isForApplication(String language, String resource) {
    boolean isJuel = language.isEmpty() || language.equalsIgnoreCase("juel");
    return options.starter()
        && !language.equalsIgnoreCase("feel")
        && !(isJuel && resource.isEmpty());
  }

  /// Null if no job can run in time, or if the expression reads what only a connector knows.
  private @Nullable Feel inApplication(Element at, String source, ObjectNode value) {
    String variable = extraNames.isEmpty() ? jobs.evaluate(at, value) : null;
    if (variable == null) return null;
    reportJob(at, Report.quote(source));
    if (at.is("completionCondition")) {
      report.review(
          at,
          "The application evaluates this condition before the activity's output parameters, and without the variables nrOf....",
          "Check that the code does not read them.");
    } else if (jobs.canBeSkipped(at)) {
      report.review(
          at,
          "The output parameter is skipped if a boundary event interrupts the activity, because no listener job runs then.",
          "If the path after the boundary event needs the variable, set it there.");
    }
    return Feel.any(variable).withJuelRules();
  }

  private void reportJob(Element at, String what) {
    report.note(
        at,
        what + " is evaluated by the application, in a listener job.",
        "Run the application with the Spring Boot starter.");
  }

  /// A script that gives a value.
  ///
  /// @param resource the file that has it; empty if it stands in the model
  Feel script(Element at, String language, String source, String resource) {
    if (isForApplication(language, resource)) {
      String shown = resource.isEmpty() ? source : resource;
      Feel result = inApplication(at, shown, ApplicationJobs.script(language, source, resource));
      if (result != null) return result;
    }
    if (!resource.isEmpty()) return failing(at, resource, "it is a script in an external file");
    return switch (language.toLowerCase(Locale.ROOT)) {
      case "", "juel" -> feel(at, source);
      case "feel" -> ownFeel(at, source);
      case "javascript", "js", "ecmascript", "groovy" -> likeJuel(at, language, source);
      default -> failing(at, source, "it is a script in " + language);
    };
  }

  Feel failing(Element at, String source, String reason) {
    return translations.failing(at, source, reason).feel();
  }

  private Feel ownFeel(Element at, String source) {
    if (source.matches("(?s).*\\b(loopCounter|nrOf\\w*Instances|execution)\\b.*")) {
      report.review(
          at,
          "The FEEL %s is kept, but loopCounter counts from 1 here, and neither nrOfInstances nor execution exist."
              .formatted(Report.quote(source)),
          "Change it where it relies on them.");
    }
    return new Feel(source, Feel.Type.ANY, true, Binding.IF);
  }

  /// Most scripts in conditions are one comparison, which reads the same in JUEL.
  private Feel likeJuel(Element at, String language, String source) {
    String bare = source.strip().replaceFirst("^return\\s", "").replaceFirst(";$", "");
    Juel syntax;
    try {
      // These mean something else in scripts: joining texts, and values within texts.
      if (bare.contains("+") || bare.contains("$")) throw new UntranslatableException("");
      syntax = JuelParser.parseBare(bare.replaceAll("(?<=\\s[=!]=)=(?=\\s)", ""));
      Translator.translate(syntax, namesAt(at));
    } catch (UntranslatableException _) {
      return failing(at, source, "it is a script in " + language);
    }
    Feel feel = feel(at, source, () -> syntax);
    report.review(
        at,
        "The %s script %s was read like JUEL, and became %s."
            .formatted(language, Report.quote(source), Report.quote(feel.text())),
        "Check that it does not rely on strings, numbers or lists counting as true.");
    return feel;
  }

  private Map<String, Feel> namesAt(Element at) {
    var names = new HashMap<>(extraNames);
    if (at.is("completionCondition"))
      COUNTERS.forEach((name, ours) -> names.put(name, Feel.atom(ours, Feel.Type.NUMBER)));
    for (Element each = at; each != null; each = each.parent()) {
      if (each.name().matches(".*(Task|Event|Activity)|task|subProcess"))
        names.putIfAbsent("execution.currentActivityId", Feel.string(each.id()));
      Feel size = loopSizes.get(each);
      if (size == null) continue;
      names.putIfAbsent("loopCounter", FROM_ZERO);
      names.putIfAbsent("nrOfInstances", size);
    }
    return names;
  }
}
