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
    translations = new Translations(report);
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
    return translation.feel();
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

  /// Whether the starter has to compute a value that becomes a variable. JUEL's numbers are a
  /// `Long`, a `Double` or a `BigDecimal`, depending on the operands' classes, which FEEL does not
  /// know. Nor does FEEL know the class of an object's property.
  ///
  /// @param value must satisfy [#needsNoJava]
  boolean needsJavaType(Element at, Juel value) {
    if (!options.starter() || !hasJavaType(value)) return false;
    // Java code cannot read the counts of a loop, or the response of a connector.
    return extraNames.isEmpty() && !readsLoopCount(at, value) && !jobs.canBeSkipped(at);
  }

  private boolean readsLoopCount(Element at, Juel value) {
    return !Collections.disjoint(
        Translator.translate(value, namesAt(at)).variables(), COUNTERS.keySet());
  }

  private static boolean hasJavaType(Juel value) {
    return switch (value) {
      case Juel.Numeral _ -> true;
      case Juel.Unary(String operator, _) -> operator.equals("-");
      case Juel.Binary(String operator, _, _) -> operator.matches("[-+*/%]");
      case Juel.Choice(_, Juel then, Juel otherwise) -> hasJavaType(then) || hasJavaType(otherwise);
      case Juel.Member(Juel target, _) -> !target.equals(new Juel.Name("execution"));
      default -> false;
    };
  }

  /// Leaves an input parameter to the application if it needs the application, or if an earlier one
  /// does: listeners run after all input mappings, and the order of the parameters must be kept.
  ///
  /// @return false if the parameter is to become an input mapping
  boolean evaluatesInApplication(Element node, Element parameter) {
    if (!options.starter() || !Listeners.supports(node, "start")) return false;
    List<Element> parts = parameter.tree();
    if (parts.stream().anyMatch(part -> part.get("scriptFormat").equalsIgnoreCase("feel")))
      return false;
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
      boolean isStored = at.name().matches("(in|out)putParameter") || isPassedToCall(at);
      return !needsNoJava(at, syntax) || (isStored && needsJavaType(at, syntax));
    } catch (UntranslatableException _) {
      // The application could not parse it either.
      return false;
    }
  }

  private static boolean isPassedToCall(Element at) {
    return at.is("in") && at.get("businessKey").isBlank();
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
