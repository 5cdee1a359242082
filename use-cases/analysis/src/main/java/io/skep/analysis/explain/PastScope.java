package io.skep.analysis.explain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.analysis.replay.PastEvaluations;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.process.job.secret.SecretSight;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.MappingStep;
import io.skep.domain.json.JsonObject;
import io.skep.domain.problem.FrozenTexts;
import io.skep.port.in.query.InstanceExplanations.Evaluated;
import io.skep.port.in.query.InstanceExplanations.Outcome;
import io.skep.port.in.query.InstanceExplanations.Read;
import io.skep.port.in.query.InstanceExplanations.ReadState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// Evaluates expressions with the variables, the time and the rules of a past step.
///
/// It never has a masked value or a secret: the history returns the mask, and a secret evaluates to
/// its reference. So no result, warning or suggestion can contain one.
final class PastScope implements EvaluationContext {
  private static final String ABOUT = "camunda";
  private static final int MAX_READS = 50;
  private static final int MAX_WARNINGS = 5;
  private static final String TOO_LARGE =
      "Not evaluated: its values are too large, or the request has reached its limit.";

  private static final int MAX_SUSPECTS = 5;

  /// The warnings that only repeat that a variable is missing.
  private static final String ABOUT_MISSING =
      "(?s)\\[(NO_(VARIABLE|CONTEXT_ENTRY|PROPERTY)_FOUND|(NOT_COMPARABLE|INVALID_TYPE).*'null').*";

  /// A value of one type.
  ///
  /// @param starts the first characters that JSON values of the type can have
  private record Sample(String type, String json, String starts) {}

  /// The likeliest first: most wrong types are numbers that were sent as texts.
  private static final List<Sample> SAMPLES =
      List.of(
          new Sample("a number", "1", "-0123456789"),
          new Sample("true or false", "true", "tf"),
          new Sample("a text", "\"a\"", "\""),
          new Sample("a list", "[1]", "["));

  /// Supplies values, and limits the evaluations of one request.
  interface Budget {
    boolean isMasked(String name);

    /// Whether a variable is masked because it is mapped from a masked one.
    default boolean isMaskedCopy(VariableVersion version) {
      return false;
    }

    /// Counts an expression, and says whether it may still be evaluated.
    boolean admit();

    boolean isSpent();

    HeapLimits limits();

    void worked(long steps);

    /// As JSON; `null` if the budget is spent or the history has lost the value.
    byte @Nullable [] of(VariableVersion version);

    /// The variable `camunda`.
    byte[] about();
  }

  private final Budget values;
  private final Map<String, VariableVersion> visible;
  private final long timeMs;
  private final PastFeatures.Logic logic;
  private final Map<String, byte[]> loaded = new HashMap<>();

  /// Further names to suggest for a missing variable.
  private final Set<String> otherNames = new HashSet<>();

  /// What the current mapping got from other ones, and the names that derive from masked values.
  private JsonObject assigned = JsonObject.empty();

  private final Set<String> tainted = new HashSet<>();
  private List<String> earlierWarnings = List.of();

  /// Whether a mapping has failed on the mask. A later mapping can repeat that failure.
  private boolean hasFailedOnMask;

  /// What the engine gave the current expression; `null` if that is not known.
  private PastEvaluations.@Nullable Seen seen;

  /// What the current evaluation has used.
  private final Set<String> asked = new HashSet<>();

  /// Replaces the value of one variable during [#mistyped].
  private Map<String, byte[]> trial = Map.of();

  private boolean usesTime;
  private int draws;

  /// @param timeMs epoch milliseconds, for `now()`
  PastScope(
      Budget values, Map<String, VariableVersion> visible, long timeMs, PastFeatures.Logic logic) {
    this.values = values;
    this.visible = visible;
    this.timeMs = timeMs;
    this.logic = logic;
  }

  /// Adds a variable that the engine provides without storing it.
  void provide(String name, long number) {
    loaded.put(name, Long.toString(number).getBytes(UTF_8));
  }

  /// Names variables of the scope whose values only an observed evaluation supplies.
  void mention(Collection<String> names) {
    otherNames.addAll(names);
  }

  /// Mappings must be evaluated in their order, and in a scope of their own.
  Evaluated evaluate(Slot slot, PastEvaluations.@Nullable Seen seen) {
    this.seen = seen;
    Expression expression = slot.expression();
    List<List<String>> paths = expression.paths();
    MappingStep mapping = slot.mapping();
    Expression evaluated = mapping == null ? expression : mapping.trace();
    if (!values.admit() || !evaluated.paths().stream().allMatch(path -> load(path.getFirst())))
      return slot.skipped(TOO_LARGE);
    asked.clear();
    usesTime = false;
    draws = 0;
    Evaluation evaluation = evaluated.evaluate(this);
    if (mapping != null) noteSeen(mapping, evaluation);
    List<List<String>> used = paths.stream().filter(this::wasRead).toList();
    List<Read> reads = used.stream().map(this::read).distinct().limit(MAX_READS).toList();
    boolean readsMask = used.stream().anyMatch(path -> isHidden(path.getFirst()));
    List<String> notes = notes(evaluation, used, reads);
    if (mapping != null) remember(mapping, evaluation, readsMask);
    if (readsMask
        || (!slot.target().isEmpty() && values.isMasked(slot.target()))
        || (hasFailedOnMask && evaluation instanceof Evaluation.Failure))
      return new Evaluated(slot.label(), slot.text(), Outcome.MASKED, null, null, reads, List.of());
    // The engine has more memory, so this does not show that the expression failed there.
    if (evaluation instanceof Evaluation.Failure failed
        && FrozenTexts.isAboutHeapLimit(failed.message())) return slot.skipped(TOO_LARGE);
    String result = null;
    String problem;
    switch (evaluation) {
      case Evaluation.Failure failure -> problem = Reads.abbreviated(failure.message());
      case Evaluation.Value value -> {
        byte[] json = value.json();
        result =
            Reads.text(mapping == null ? json : Reads.valueAt(json, List.of(MappingStep.VALUE)));
        problem = slot.expected().problemOf(value.type());
      }
    }
    Outcome outcome = problem == null ? Outcome.EVALUATED : Outcome.FAILED;
    return new Evaluated(slot.label(), slot.text(), outcome, result, problem, reads, notes);
  }

  /// Finds the value whose type has made the last evaluation fail, by trying values of other types.
  /// FEEL's warnings name the values of an operation, but not their variables.
  ///
  /// @return `null` if no single replacement helps
  Finding.@Nullable Mistyped mistyped(Slot slot, Evaluated failed) {
    List<Read> suspects =
        failed.reads().stream()
            .filter(read -> read.state() == ReadState.FOUND && !"null".equals(read.value()))
            .limit(MAX_SUSPECTS)
            .toList();
    if (suspects.isEmpty() || values.isSpent()) return null;
    Expression expression = slot.mapping() == null ? slot.expression() : slot.mapping().trace();
    int allowedWarnings = Math.max(0, expression.evaluate(this).warnings().size() - 1);
    try {
      for (Sample sample : SAMPLES)
        for (Read read : suspects) {
          if (values.isSpent()) return null;
          if (tryInstead(read, sample)
              && expression.evaluate(this) instanceof Evaluation.Value value
              && slot.expected().problemOf(value.type()) == null
              && value.warnings().size() <= allowedWarnings)
            return new Finding.Mistyped(read, sample.type());
        }
      return null;
    } finally {
      trial = Map.of();
    }
  }

  /// @return false if the value has the type of the sample, or does not come from a variable
  private boolean tryInstead(Read read, Sample sample) {
    trial = Map.of();
    List<String> path = List.of(read.name().split("\\.", -1));
    byte[] json = valueOf(path.getFirst());
    if (json == null || sample.starts().indexOf(requireNonNull(read.value()).charAt(0)) >= 0)
      return false;
    byte[] replaced = Reads.with(json, path.subList(1, path.size()), sample.json().getBytes(UTF_8));
    trial = Map.of(path.getFirst(), replaced);
    return true;
  }

  /// The variables that mappings give together, after [#evaluate] has loaded the values of each;
  /// `null` if they fail.
  @Nullable JsonObject resultOf(Expression mappings) {
    return mappings.evaluate(this) instanceof Evaluation.Value value
        ? JsonObject.parse(value.json())
        : null;
  }

  /// Whether the last evaluation has used the time or a random number.
  boolean isUnrepeatable() {
    return usesTime || draws > 0;
  }

  private void noteSeen(MappingStep mapping, Evaluation evaluation) {
    assigned =
        evaluation instanceof Evaluation.Value value
            ? JsonObject.parse(Reads.valueAt(value.json(), List.of(MappingStep.SEEN)))
            : JsonObject.empty();
    // A source can read the members beside its target by their bare names.
    if (mapping.target().size() > 1 && values.isMasked(mapping.target().getFirst()))
      for (int i = 0; i < assigned.size(); i++) tainted.add(assigned.name(i));
  }

  private void remember(MappingStep mapping, Evaluation evaluation, boolean readsMask) {
    if (readsMask) tainted.addAll(mapping.target());
    hasFailedOnMask |= readsMask && evaluation instanceof Evaluation.Failure;
    earlierWarnings = evaluation.warnings();
  }

  /// Reads a value before the evaluation, which must not wait for a search.
  private boolean load(String name) {
    if (loaded.containsKey(name) || wasSeen(name)) return true;
    VariableVersion version = visible.get(name);
    if (version == null && !name.equals(ABOUT)) return true;
    byte[] json = version == null ? values.about() : values.of(version);
    if (json != null) loaded.put(name, json);
    return json != null;
  }

  private boolean wasSeen(String name) {
    return seen != null && seen.variables().containsKey(name);
  }

  private byte @Nullable [] valueOf(String name) {
    if (trial.containsKey(name)) return trial.get(name);
    return seen != null && wasSeen(name) ? seen.variables().get(name) : loaded.get(name);
  }

  /// Not for names that the expression defines itself, nor for branches that it did not take.
  private boolean wasRead(List<String> path) {
    String name = path.getFirst();
    return asked.contains(name) || assigned.indexOf(name) >= 0 || isSecret(path);
  }

  private boolean isHidden(String name) {
    if (assigned.indexOf(name) >= 0) return tainted.contains(name) || values.isMasked(name);
    VariableVersion version = visible.get(name);
    return values.isMasked(name)
        ? version != null || valueOf(name) != null
        : version != null && values.isMaskedCopy(version);
  }

  private boolean isSecret(List<String> path) {
    return path.getFirst().equals(ABOUT)
        && sightOf(path.subList(1, path.size())) == SecretSight.REFERENCE;
  }

  private Read read(List<String> path) {
    String name = path.getFirst();
    if (isHidden(name)) return new Read(name, ReadState.MASKED, null, null);
    if (isSecret(path)) return new Read(String.join(".", path), ReadState.SECRET, null, null);
    int index = assigned.indexOf(name);
    var names = new HashSet<>(visible.keySet());
    names.addAll(otherNames);
    for (int i = 0; i < assigned.size(); i++) names.add(assigned.name(i));
    return Reads.of(path, index >= 0 ? assigned.value(index) : valueOf(name), names);
  }

  /// The warnings of an evaluation, without those about operations on an earlier null.
  static List<String> wordsOf(List<String> warnings) {
    var kept = new ArrayList<String>();
    for (String warning : warnings)
      if (kept.isEmpty() || !warning.contains("'null'") || !warning.matches(ABOUT_MISSING))
        kept.add(withoutCode(warning));
    return kept;
  }

  private static String withoutCode(String warning) {
    return Reads.abbreviated(warning.replaceFirst("^\\[[A-Z_]+] ", ""));
  }

  private List<String> notes(Evaluation evaluation, List<List<String>> used, List<Read> reads) {
    var notes = new ArrayList<String>();
    boolean namesMissing = reads.stream().anyMatch(read -> read.state() == ReadState.MISSING);
    evaluation.warnings().stream()
        .filter(warning -> !earlierWarnings.contains(warning))
        .filter(warning -> !namesMissing || !warning.matches(ABOUT_MISSING))
        .map(PastScope::withoutCode)
        .distinct()
        .limit(MAX_WARNINGS)
        .forEach(notes::add);
    if (usesTime && seen == null)
      notes.add("The current time is taken as %s.".formatted(Instant.ofEpochMilli(timeMs)));
    // If several mappings have drawn numbers, it is not known which got which.
    if (draws > 0 && (seen == null || draws != seen.draws().size()))
      notes.add("Random values differ from those that the engine had.");
    if (!wasSeen(ABOUT)
        && used.stream()
            .anyMatch(path -> path.size() > 1 && path.subList(0, 2).equals(List.of(ABOUT, "vars"))))
      notes.add("Cluster variables have their current values, and only those that you may read.");
    return notes;
  }

  @Override
  public byte @Nullable [] variable(String name) {
    asked.add(name);
    return valueOf(name);
  }

  @Override
  public long nowMs() {
    usesTime = true;
    return seen == null ? timeMs : seen.nowMs();
  }

  @Override
  public long nextRandom() {
    int index = draws++;
    return seen != null && index < seen.draws().size()
        ? seen.draws().get(index)
        : ThreadLocalRandom.current().nextLong();
  }

  @Override
  public void worked(long steps) {
    values.worked(steps);
  }

  @Override
  public boolean has(Feature feature) {
    return feature.isIn(logic.version()) && logic.rules().has(feature);
  }

  @Override
  public boolean replays(Replayed behavior) {
    return behavior.isIn(logic.version());
  }

  @Override
  public HeapLimits limits() {
    return values.limits();
  }

  @Override
  public SecretSight sightOf(List<String> path) {
    boolean isSecret =
        path.size() == 2 && path.getFirst().equals("secrets") && !visible.containsKey(ABOUT);
    return isSecret ? SecretSight.REFERENCE : SecretSight.NONE;
  }
}
