package io.skep.camunda7.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.camunda7.Like;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.Incident;
import io.skep.api.model.Job;
import io.skep.api.model.ProcessDefinition;
import io.skep.api.model.ProcessInstance;
import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.SendInterceptor;
import io.skep.camunda7.jobs.Origins.Found;
import io.skep.camunda7.model.Continuation;
import io.skep.camunda7.model.Gate;
import io.skep.camunda7.query.Values;
import io.skep.camunda7.variables.VariableConverter;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import io.skep.spring.client.SkepException;
import io.skep.spring.transaction.Command;
import io.skep.spring.transaction.Inbox;
import io.skep.spring.transaction.Outbox;
import io.skep.spring.transaction.Receipt;
import io.skep.spring.transaction.ReceiverLookup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The services' access to Skep. Reports failures with the engine's exceptions.
@SuppressWarnings("AnnotateFormatMethod") // The starter does not depend on that annotation.
public final class Cluster {
  public static final String DEFAULT_TENANT = SkepClient.DEFAULT_TENANT;
  public static final Map<String, ?> RUNNING = Map.of("$in", List.of("ACTIVE", "SUSPENDED"));

  private static final int KEYS_PER_SEARCH = 400;

  public final EngineApi api;
  final ReceiverLookup receivers;
  public final VariableConverter variables;
  public final Outbox outbox;
  final Models models;
  final OpenJobs jobs = new OpenJobs(this);
  final LastWrite lastWrite;
  final SkepClient client;
  private final InstanceIds ids;
  private volatile SendInterceptor interceptor = (command, send) -> send.get();

  private volatile Function<ProcessInstance, List<Continuation>> continuations =
      instance -> List.of();

  /// Null unless calls wait for their steps.
  volatile @Nullable Duration waitTimeout;

  volatile Predicate<Job> isHeld = job -> false;
  volatile StartVariables startVariables = (given, processId, definitionKey) -> given;

  Cluster(
      EngineApi api,
      VariableConverter variables,
      SkepClient client,
      InstanceIds ids,
      Outbox outbox) {
    this.api = api;
    receivers = new ReceiverLookup(client);
    this.variables = variables;
    this.client = client;
    this.ids = ids;
    this.outbox = outbox;
    models = new Models(this, client);
    lastWrite = new LastWrite(this, client.requestTimeout());
  }

  /// Stores a command in the current transaction, or else sends it. After [#waitForSteps], a
  /// command that is sent waits for its synchronous steps and throws their failure.
  public Receipt send(Command command) {
    return interceptor.send(command, () -> sendAndWait(command));
  }

  private Receipt sendAndWait(Command command) {
    Duration timeout = outbox.wouldStore() || isWorker() ? null : waitTimeout;
    StepWait wait = timeout == null ? null : StepWait.before(this, command, timeout);
    Receipt receipt = call(() -> outbox.send(command));
    lastWrite.remember(command, receipt);
    if (wait != null) wait.finish(receipt);
    return receipt;
  }

  /// Applies `skep.camunda7.wait-for-steps` to all further calls.
  public void waitForSteps(Duration timeout) {
    waitTimeout = timeout;
  }

  /// Returns whether this thread runs a job, a callback after a job's commit, or the outbox. It
  /// would wait for itself if it waited for an instance.
  public static boolean isWorker() {
    return Inbox.isRunningJob() || Thread.currentThread().getName().matches("skep-(job|outbox)-.*");
  }

  /// Forgets this thread's changes, as the end of a web request does.
  public void forgetChanges() {
    lastWrite.forget();
  }

  /// Throws the engine's `ProcessEngineException` if the thread is interrupted.
  public void pause(long ms, String obstacle) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failure("Expected to wait because %s, but the thread was interrupted", obstacle);
    }
  }

  /// Prepares a read by the application, which must show the caller's own changes. Waits for those
  /// that are committed, and throws the engine's `ProcessEngineException` if that takes too long.
  ///
  /// @param call such as `TaskQuery`
  /// @param ignoresFailures whether it is needed to repair a failed step, or for other work
  /// @param id the only instance, execution or task that the read concerns, or null
  /// @param businessId the only business key that the read concerns, or null
  /// @throws io.skep.camunda7.api.UnsupportedCallException if the answer could depend on a command
  ///   of the current transaction
  public void beforeRead(
      String call, boolean ignoresFailures, @Nullable String id, @Nullable String businessId) {
    beforeQuery(Read.of(call, ignoresFailures, id, businessId, change -> false));
  }

  void beforeRead(Read read) {
    var trees = new CallTrees(this, read);
    OpenTransaction.requireNone(
        this,
        read.call(),
        change -> trees.areAffectedBy(change) && !read.isRightDespite().test(change));
    lastWrite.await(read, true);
  }

  /// An empty result would read as "the instance has ended", so this also waits for the starts that
  /// other threads have committed.
  void beforeQuery(Read read) {
    beforeRead(read);
    read.ids().forEach(this::awaitStart);
  }

  /// Waits until Skep has answered the committed start of an instance, and throws the engine's
  /// `ProcessEngineException` if that takes too long.
  void awaitStart(String id) {
    if (outbox.pendingStart(id) == null) return;
    outbox.catchUp(List.of(id));
    if (outbox.progressOf(id, true) != Outbox.Progress.ANSWERED)
      throw failure(
          "Expected the instance '%s' to have started, but its start is still in the outbox. Try again later",
          id);
  }

  /// Returns the items of these instances, of their callers and of the instances that they call.
  List<JsonNode> searchTrees(
      String resource, Collection<ProcessInstance> instances, Map<String, ?> filter) {
    List<String> roots =
        instances.stream().map(each -> Values.rootOf(each.json())).distinct().toList();
    var restricted = new LinkedHashMap<String, Object>(filter);
    restricted.put(
        "tenantId",
        Map.of("$in", instances.stream().map(ProcessInstance::tenantId).distinct().toList()));
    var items = new ArrayList<JsonNode>();
    for (List<String> some : inParts(roots)) {
      restricted.put("$or", inOrBelow(some));
      items.addAll(search(resource, restricted));
    }
    return items;
  }

  /// Returns alternatives that match the items of these instances and of those that they call.
  public static List<Map<String, ?>> inOrBelow(Collection<String> instanceKeys) {
    Map<String, ?> keys = Map.of("$in", instanceKeys);
    return List.of(Map.of("processInstanceKey", keys), Map.of("rootProcessInstanceKey", keys));
  }

  /// Returns the items that have one of any number of keys in a field.
  public List<JsonNode> searchByKeys(
      String resource, String field, Collection<String> keys, Map<String, ?> filter) {
    var restricted = new LinkedHashMap<String, Object>(filter);
    var items = new ArrayList<JsonNode>();
    for (List<String> some : inParts(keys.stream().distinct().toList())) {
      restricted.put(field, Map.of("$in", some));
      items.addAll(search(resource, restricted));
    }
    return items;
  }

  private static List<List<String>> inParts(List<String> keys) {
    var parts = new ArrayList<List<String>>();
    for (int from = 0; from < keys.size(); from += KEYS_PER_SEARCH)
      parts.add(keys.subList(from, Math.min(keys.size(), from + KEYS_PER_SEARCH)));
    return parts;
  }

  /// Returns the instance that has this ID, or that has an execution or task with it. It may have
  /// ended.
  @Nullable ProcessInstance instanceAround(String id) {
    String key = keyOf(id);
    if (key == null) return null;
    JsonNode instance = get("process-instances", key);
    if (instance == null) {
      JsonNode part = get("element-instances", key);
      if (part == null) part = get("user-tasks", key);
      if (part != null)
        instance = get("process-instances", new ElementInstance(part).processInstanceKey());
    }
    return instance == null ? null : new ProcessInstance(instance);
  }

  /// Returns the file of a process definition, or null if it is gone or may not be read.
  byte @Nullable [] xml(String definitionKey) {
    try {
      return call(() -> client.download("/v2/process-definitions/" + definitionKey + "/xml"));
    } catch (RuntimeException e) {
      if (isRejection(e, 404) || isRejection(e, 403)) return null;
      throw e;
    }
  }

  public List<JsonNode> search(String resource, Map<String, ?> filter) {
    return search(resource, filter, List.of(), Integer.MAX_VALUE);
  }

  public List<JsonNode> search(String resource, Map<String, ?> filter, List<?> sort, int limit) {
    return call(() -> client.search(resource, inTenant(filter), sort, limit));
  }

  public @Nullable JsonNode first(String resource, Map<String, ?> filter) {
    List<JsonNode> found = search(resource, filter, List.of(), 1);
    return found.isEmpty() ? null : found.get(0);
  }

  public long count(String resource, Map<String, ?> filter) {
    return call(() -> client.count(resource, inTenant(filter)));
  }

  /// Without this, an application in the default tenant would search all tenants of its user.
  private Map<String, ?> inTenant(Map<String, ?> filter) {
    var restricted = new LinkedHashMap<String, Object>(filter);
    restricted.putIfAbsent("tenantId", tenantOr(null));
    return restricted;
  }

  /// Returns the item with this key, or null if there is none.
  public @Nullable JsonNode get(String resource, String key) {
    return get(resource, key, "");
  }

  public @Nullable JsonNode get(String resource, String key, String part) {
    if (!InstanceIds.isKey(key)) return null;
    return call(
        () -> {
          try {
            return client.get("/v2/" + resource + "/" + key + part);
          } catch (SkepException e) {
            if (e.isRejection(404)) return null;
            throw e;
          }
        });
  }

  /// Returns the application's ID of the instance that an item belongs to.
  public String instanceIdOf(JsonNode item) {
    return idOf(Long.parseLong(new ProcessInstance(item).processInstanceKey()));
  }

  public String idOf(long instanceKey) {
    return call(() -> ids.idOf(instanceKey));
  }

  public @Nullable String keyOf(String instanceId) {
    OptionalLong key = call(() -> ids.keyOf(instanceId));
    return key.isPresent() ? Long.toString(key.getAsLong()) : null;
  }

  /// Passes all further commands through an interceptor, for tests.
  public void intercept(SendInterceptor interceptor) {
    this.interceptor = interceptor;
  }

  /// Lets the interceptor refuse a read. If calls wait for their steps, so does a read of one
  /// instance, whichever thread or replica has changed it. It throws if one of them has failed.
  void announce(Read read) {
    var trees = new CallTrees(this, read);
    interceptor.beforeRead(
        read.call(), read.ignoresFailures(), read.namesInstances() ? trees::named : null);
    if (waitTimeout == null || !read.namesOne() || read.ignoresFailures() || isWorker()) return;
    List<ProcessInstance> named = trees.named();
    long deadlineNanos = System.nanoTime() + client.requestTimeout().toNanos();
    for (String open; (open = jobs.synchronousAmong(jobs.of(named))) != null; pause(50, open))
      if (System.nanoTime() - deadlineNanos > 0)
        throw failure("Expected %s to show wait states, but %s. Try later", read.call(), open);
    Incident failed = jobs.failureIn(named, 0);
    if (failed != null) throw jobs.refusalOf(read, failed);
  }

  /// Names the jobs that wait for `executeJob`, so that no read waits for them.
  public void skipJobs(Predicate<Job> held) {
    isHeld = job -> call(() -> held.test(job));
  }

  /// Returns the ID of the activity at which the job of an incident began in Camunda 7. It can come
  /// before the activity that failed.
  public String jobActivityOf(Incident incident) {
    Found found = models.originOf(incident);
    if (found == null
        || !found.origin().isJob()
        || !found.instanceKey().equals(incident.processInstanceKey())) return incident.elementId();
    return Gate.activityOf(found.origin().elementId());
  }

  /// Sets what answers [#continuationsOf].
  public void findContinuations(Function<ProcessInstance, List<Continuation>> finder) {
    continuations = finder;
  }

  /// Returns the asynchronous continuations at which an instance waits.
  public List<Continuation> continuationsOf(ProcessInstance instance) {
    return continuations.apply(instance);
  }

  public String tenantOr(@Nullable String chosen) {
    return chosen != null ? chosen : client.tenantOrDefault();
  }

  <T extends @Nullable Object> T call(Supplier<T> request) {
    try {
      return request.get();
    } catch (SkepException e) {
      String type =
          e.isRejection(404)
              ? "engine.exception.NullValueException"
              : "engine.ProcessEngineException";
      throw (RuntimeException) api.create(type, String.valueOf(e.getMessage()), e);
    }
  }

  /// Returns whether Skep has answered with this status.
  public static boolean isRejection(RuntimeException failure, int status) {
    return failure.getCause() instanceof SkepException cause && cause.isRejection(status);
  }

  public RuntimeException failure(String message, Object... values) {
    return api.exception("engine.ProcessEngineException", message.formatted(values));
  }

  /// Camunda 7 reports both a null argument and an unknown ID with this exception.
  public RuntimeException missing(String message, Object... values) {
    return api.exception("engine.exception.NullValueException", message.formatted(values));
  }

  public <T> T required(String name, @Nullable T argument) {
    if (argument == null) throw missing("Expected %s, but it is null", name);
    return argument;
  }

  /// Converts variables for a command.
  public Map<String, JsonNode> json(@Nullable Map<String, ? extends @Nullable Object> values) {
    var members = new LinkedHashMap<String, JsonNode>();
    variables.toJson(values).properties().forEach(e -> members.put(e.getKey(), e.getValue()));
    return members;
  }

  /// Converts a variable's value for a search, which takes JSON text.
  public String jsonText(@Nullable Object value) {
    return variables.toJson(Collections.singletonMap("value", value)).elements().next().toString();
  }

  /// Returns a search's comparison of a variable with a value.
  ///
  /// @param operator such as `$eq`; for `$like`, the value is a pattern of SQL's `LIKE`
  public Map<String, ?> comparison(String name, String operator, @Nullable Object value) {
    String json = jsonText(value);
    // JSON has doubled the backslashes, which escape wildcards in the pattern.
    String operand =
        operator.equals("$like") ? Like.wildcards(json.replaceAll("\\\\(\\\\[%_])", "$1")) : json;
    return Map.of("name", required("a variable name", name), "value", Map.of(operator, operand));
  }

  @SuppressWarnings("JavaUtilDate") // toInstant fails for java.sql.Date.
  public static String format(Date date) {
    return Instant.ofEpochMilli(date.getTime()).toString();
  }

  public static @Nullable String tenantOf(JsonNode item) {
    return Values.tenant(new ProcessInstance(item).tenantId());
  }

  /// Returns an ID in Camunda 7's form `key:version:id`.
  public static String definitionIdOf(JsonNode item) {
    var definition = new ProcessDefinition(item);
    long version =
        definition.hasVersion()
            ? definition.version()
            : new ProcessInstance(item).processDefinitionVersion();
    return definition.processDefinitionId()
        + ":"
        + version
        + ":"
        + definition.processDefinitionKey();
  }

  public String definitionKeyOf(String definitionId) {
    String key = definitionId.substring(definitionId.lastIndexOf(':') + 1);
    if (InstanceIds.isKey(key)) return key;
    throw missing(
        "Expected the ID of a process definition in Skep, but got '%s'. IDs from Camunda 7 are not kept: use the process definition key",
        definitionId);
  }
}
