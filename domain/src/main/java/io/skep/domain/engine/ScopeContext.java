package io.skep.domain.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.skep.domain.engine.process.deployment.UpgradeOrigin;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.job.secret.SecretPlace;
import io.skep.domain.engine.process.job.secret.SecretReferences;
import io.skep.domain.engine.process.job.secret.SecretSight;
import io.skep.domain.engine.process.queue.Overwritten;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.expression.EvaluationContext;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ExpressionObserver;
import io.skep.domain.expression.ValueCache;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What expressions see in a scope: its variables and those of the scopes around it, the inner ones
/// hiding the outer. Where none of them is called `camunda`, that tells about the process instance
/// and the cluster.
final class ScopeContext implements EvaluationContext {
  private static final String ABOUT = "camunda";

  private final State state;
  private final TurnCauses inputs;

  /// The expression that is being evaluated; `null` for a decision.
  private Expression expression;

  private JsonObject more = JsonObject.empty();
  private List<String> hiddenLocal = List.of();
  private Predicate<String> isReadable;
  private Function<String, byte[]> targets;
  private long scopeKey;
  private long nowMs;
  private long seed;
  private SplittableRandom random;
  private long steps;
  private int logicVersion = Engine.LOGIC_VERSION;
  private @Nullable ModelRules givenRules;
  private HeapLimits limits = HeapLimits.UNKNOWN;
  private int partitions = 1;
  private final ValueCache valueCache = new ValueCache(limits.valueCacheBytes(1));

  /// Whether the expression may have secrets at all, and whether by `camunda.secrets`.
  private boolean hasSecrets;

  private boolean namesSecrets;
  private List<SecretPlace> placed = List.of();

  /// Whose cluster variables a client's expression sees, and which; `null` for those of a model.
  private String clientTenantId;

  private Predicate<String> isSeen;

  /// The business ID of an instance that does not exist yet; `null` in other evaluations.
  private String newBusinessId;

  /// The variables that an evaluation for display has read; `null` during other evaluations.
  private Set<String> displayed;

  private SplittableRandom displayRandom;

  /// See [Turn#readAsBefore].
  List<Overwritten> overwritten = List.of();

  ScopeContext(State state, TurnCauses inputs) {
    this.state = state;
    this.inputs = inputs;
  }

  void begin(long nowMs, long seed) {
    this.nowMs = nowMs;
    this.seed = seed;
    random = null;
    steps = 0;
    overwritten = List.of();
  }

  /// `null` if there is none.
  ExpressionObserver observer() {
    return state.observer();
  }

  /// The scope of the last evaluation, 0 if it had none.
  long scopeKey() {
    return scopeKey;
  }

  long seed() {
    return seed;
  }

  /// By which logic version expressions are evaluated from now on.
  void follow(int logicVersion) {
    this.logicVersion = logicVersion;
  }

  @Override
  public boolean has(Feature feature) {
    return feature.isIn(logicVersion) && (!feature.belongsToVersion() || rules().has(feature));
  }

  @Override
  public boolean replays(Replayed behavior) {
    return behavior.isIn(logicVersion);
  }

  /// Those of the scope's process, unless others were given. An expression that belongs to no
  /// version has the current ones.
  private ModelRules rules() {
    if (givenRules != null) return givenRules;
    ElementInstance scope = scopeKey == 0 ? null : state.elements().get(scopeKey);
    return scope == null ? ModelRules.CURRENT : rulesOf(scope.definition().deployed().rules());
  }

  /// See [Turn#rulesOf].
  ModelRules rulesOf(@Nullable ModelRules stored) {
    return UpgradeOrigin.rulesOf(stored, state, logicVersion);
  }

  /// Evaluates by these rules, until it is called again with `null`.
  void useRules(@Nullable ModelRules rules) {
    givenRules = rules;
  }

  void limitTo(int heapMegabytes, int partitions) {
    if (heapMegabytes == limits.heapMegabytes() && partitions == this.partitions) return;
    this.partitions = partitions;
    limits = new HeapLimits(heapMegabytes);
    valueCache.limitTo(limits.valueCacheBytes(partitions));
  }

  @Override
  public ValueCache valueCache() {
    return valueCache;
  }

  @Override
  public HeapLimits limits() {
    return replays(Replayed.FIXED_LIMITS) ? HeapLimits.UNKNOWN : limits;
  }

  /// What all expressions of the turn have taken.
  long steps() {
    return steps;
  }

  @Override
  public void worked(long steps) {
    this.steps += steps;
    valueCache.trim();
  }

  /// @param expression `null` for a decision
  ScopeContext of(Expression expression, long scopeKey) {
    this.expression = expression;
    this.scopeKey = scopeKey;
    return this;
  }

  /// Lets expressions see more, until it is called again.
  void add(JsonObject variables) {
    more = variables;
  }

  /// Begins an evaluation for display, or ends it if `read` is `null`.
  void display(Set<String> read) {
    displayed = read;
    displayRandom = null;
  }

  /// Hides variables of the innermost scope, until it is called again.
  void hideLocal(List<String> names) {
    hiddenLocal = names;
  }

  /// @param isReadable selects the variables that expressions see, until it is called again; `null`
  ///   for all
  void restrictTo(Predicate<String> isReadable) {
    this.isReadable = isReadable;
  }

  /// @param targets as [#target], until it is called again; `null` for what is visible
  void writeTo(Function<String, byte[]> targets) {
    this.targets = targets;
  }

  /// Lets an expression have secrets, until [#endSecrets].
  ///
  /// @param byName whether also by `camunda.secrets`, and not only by cluster variables
  void beginSecrets(boolean byName) {
    hasSecrets = !replays(Replayed.NO_SECRETS);
    namesSecrets = byName;
    placed = List.of();
  }

  void endSecrets() {
    hasSecrets = false;
  }

  List<SecretPlace> placed() {
    return placed;
  }

  /// Until it is called again, with `null` for both.
  void showClusterVariables(String tenantId, Predicate<String> isSeen) {
    clientTenantId = tenantId;
    this.isSeen = isSeen;
  }

  /// Until it is called again, with `null`.
  void showBusinessId(String businessId) {
    newBusinessId = businessId;
  }

  @Override
  public SecretSight sightOf(List<String> path) {
    if (!hasSecrets || path.size() < 2 || own(ABOUT) != null) return SecretSight.NONE;
    if (path.size() == 2) {
      boolean isReference =
          path.getFirst().equals("secrets") && SecretReferences.isName(path.get(1));
      return namesSecrets && isReference ? SecretSight.REFERENCE : SecretSight.NONE;
    }
    if (!path.getFirst().equals("vars")) return SecretSight.NONE;
    String tenantId = tenantOf(scopeKey == 0 ? null : state.elements().get(scopeKey));
    return state.clusterVariables().holdsSecrets(path.get(1), path.get(2), tenantId)
        ? SecretSight.HOLDS_REFERENCES
        : SecretSight.NONE;
  }

  @Override
  public void placed(List<SecretPlace> places) {
    placed = places;
  }

  private String tenantOf(ElementInstance instance) {
    if (clientTenantId != null) return clientTenantId;
    return instance == null ? "" : instance.definition().tenantId();
  }

  @Override
  public byte[] target(String name) {
    return targets == null ? variable(name) : targets.apply(name);
  }

  @Override
  public byte[] variable(String name) {
    if (isReadable != null && !isReadable.test(name)) return null;
    byte[] value = own(name);
    if (value == null && name.equals(ABOUT) && !replays(Replayed.NO_CAMUNDA_VARIABLE))
      value = about(processInstanceKey());
    ExpressionObserver observer = state.observer();
    if (displayed != null) displayed.add(name);
    else if (observer != null) observer.onVariable(name, value);
    return value;
  }

  @Override
  public void warned(String text, Supplier<List<String>> warnings) {
    ExpressionObserver observer = state.observer();
    if (observer != null) observer.onWarnings(text, warnings.get());
  }

  /// A variable that somebody has set, `null` if there is none.
  private byte[] own(String name) {
    int known = more.indexOf(name);
    if (known >= 0) return more.value(known);
    for (long key = scopeKey; key != 0; ) {
      VariableScope variables = state.variables().get(key);
      int i = variables == null ? -1 : variables.indexOf(name);
      if (i >= 0 && (key != scopeKey || !hiddenLocal.contains(name))) {
        Overwritten earlier = Overwritten.find(overwritten, key, name);
        if (earlier == null) return variables.value(i);
        if (!earlier.before().isEmpty()) return earlier.before().value(0);
      }
      ElementInstance instance = state.elements().get(key);
      key = instance == null ? 0 : instance.scopeKey();
    }
    return null;
  }

  /// The first variables of an instance come before it, so its scope may not be there yet.
  private long processInstanceKey() {
    ElementInstance scope = scopeKey == 0 ? null : state.elements().get(scopeKey);
    return scope == null ? scopeKey : scope.processInstanceKey();
  }

  /// @param processInstanceKey 0 if there is none
  private byte[] about(long processInstanceKey) {
    ElementInstance instance =
        processInstanceKey == 0 ? null : state.elements().get(processInstanceKey);
    String tenantId = tenantOf(instance);
    if (isSeen == null) inputs.clusterVariablesRead(processInstanceKey, expression, tenantId);
    byte[] clusterVariables =
        isSeen == null
            ? state.clusterVariables().textFor(tenantId)
            : state.clusterVariables().textFor(tenantId, isSeen);
    if (processInstanceKey == 0 && clusterVariables == null && newBusinessId == null) return null;
    var about = new JsonObject.Builder();
    if (processInstanceKey != 0)
      about.append("processInstance", describe(processInstanceKey, instance));
    else if (newBusinessId != null)
      about.append(
          "processInstance",
          withBusinessId(new JsonObject.Builder(), newBusinessId).build().text());
    if (clusterVariables != null) about.append("vars", clusterVariables);
    return about.build().text();
  }

  /// @param instance `null` if it is not there yet
  private byte[] describe(long key, ElementInstance instance) {
    long shown = state.observer() == null ? key : state.observer().shownKey(key);
    var about = new JsonObject.Builder().append("key", Long.toString(shown).getBytes(ISO_8859_1));
    if (instance != null) withBusinessId(about, instance.details().businessId());
    return about.build().text();
  }

  private static JsonObject.Builder withBusinessId(JsonObject.Builder instance, String id) {
    return instance.append("businessId", id.isEmpty() ? Json.nullValue() : Json.quote(id));
  }

  @Override
  public long nowMs() {

    return nowMs;
  }

  @Override
  public long nextRandom() {

    if (displayed != null) {
      if (displayRandom == null) displayRandom = new SplittableRandom(seed ^ scopeKey);
      return displayRandom.nextLong();
    }
    if (random == null) random = new SplittableRandom(seed);
    inputs.randomDrawn(processInstanceKey());
    long drawn = random.nextLong();
    return state.observer() == null ? drawn : state.observer().random(drawn);
  }
}
