package io.skep.spring.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A request to Skep that the [Outbox] can store and send later. Immutable.
///
/// Variables are written as JSON when the command is created; a value that Jackson cannot write
/// causes an [IllegalArgumentException]. An instance ID is a key, or an ID from a [Receipt].
public final class Command {
  /// Stands for the key of the command's instance, which may not exist yet.
  static final String INSTANCE = "{instance}";

  /// The property of a message whose receiver is not known yet. It is stored, and never sent.
  static final String FILTER = "filter";

  /// The same for a signal that waits for delegates; see [SignalWait].
  static final String WAIT = "wait";

  private static final int MAX_ID_CHARS = 256;

  /// What the outbox has to know about a command. The names are stored.
  enum Kind {
    START,
    MESSAGE,
    /// A message with a [#FILTER].
    SELECTION,
    SIGNAL,
    JOB_RESULT,
    OTHER
  }

  final Kind kind;
  final String method;
  final String path;
  final ObjectNode body;
  final @Nullable String instanceId;
  final @Nullable String businessId;
  final @Nullable String onceFor;

  Command(
      Kind kind,
      String method,
      String path,
      ObjectNode body,
      @Nullable String instanceId,
      @Nullable String businessId,
      @Nullable String onceFor) {
    this.kind = kind;
    this.method = method;
    this.path = path;
    this.body = body;
    this.instanceId = checked("an instance ID", instanceId);
    this.businessId = checked("a business ID", businessId);
    this.onceFor = onceFor;
  }

  private static @Nullable String checked(String what, @Nullable String id) {
    if (id != null && id.length() > MAX_ID_CHARS)
      throw new IllegalArgumentException(
          "Expected %s of at most %d characters, but it has %d"
              .formatted(what, MAX_ID_CHARS, id.length()));
    return id == null || id.isEmpty() ? null : id;
  }

  private static Command of(Kind kind, String method, String path) {
    return new Command(kind, method, path, SkepClient.json().createObjectNode(), null, null, null);
  }

  /// Returns any other command of the REST API, with an empty body.
  ///
  /// @param method POST, PUT, PATCH or DELETE
  /// @param path starts with `/v2/`, is URL-encoded, and has at most 1,000 characters
  public static Command of(String method, String path) {
    if (!method.matches("POST|PUT|PATCH|DELETE") || !path.matches("/v2/[\\w./~%?=&:-]{1,996}"))
      throw new IllegalArgumentException(
          "Expected POST, PUT, PATCH or DELETE and a URL-encoded path under /v2/, but got '%s %s'"
              .formatted(method, path));
    return of(Kind.OTHER, method, path);
  }

  /// Starts the latest version of a process.
  public static Command start(String processId, Map<String, ?> variables) {
    return of(Kind.START, "POST", "/v2/process-instances")
        .with("processDefinitionId", processId)
        .with("variables", variables);
  }

  /// Starts the process that has a message start event with this name.
  public static Command startByMessage(String name, Map<String, ?> variables) {
    return of(Kind.START, "POST", "/v2/messages/correlation")
        .with("name", name)
        .with("variables", variables);
  }

  /// Delivers a message to an instance. The outbox repeats it until an instance waits for it, for
  /// about `skep.transactions.message-wait`.
  ///
  /// @param correlationKey null for that of the subscription which the instance from [#orderedBy]
  ///   opens for this name
  public static Command correlate(
      String name, @Nullable String correlationKey, Map<String, ?> variables) {
    return of(Kind.MESSAGE, "POST", "/v2/messages/correlation")
        .with("name", name)
        .with("correlationKey", correlationKey)
        .with("variables", variables)
        .orderedByKey(correlationKey);
  }

  /// Delivers a message to the one instance that a filter selects. The outbox repeats it as it does
  /// [#correlate].
  ///
  /// @param filter as in `POST /v2/messages/delivery`, but its `processInstanceKey` may be any
  ///   instance ID
  public static Command deliver(String name, Map<String, ?> filter, Map<String, ?> variables) {
    return of(Kind.SELECTION, "POST", "/v2/messages/correlation")
        .with("name", name)
        .with(FILTER, filter)
        .with("variables", variables);
  }

  boolean needsReceiver() {
    return kind == Kind.SELECTION && body.has(FILTER);
  }

  /// Publishes a message. Skep buffers it if you add a `timeToLive` in milliseconds.
  public static Command publish(String name, String correlationKey, Map<String, ?> variables) {
    return of("POST", "/v2/messages/publication")
        .with("name", name)
        .with("correlationKey", correlationKey)
        .with("variables", variables)
        .orderedByKey(correlationKey);
  }

  private Command orderedByKey(@Nullable String key) {
    return key == null || key.length() > MAX_ID_CHARS ? this : orderedBy(null, key);
  }

  public static Command signal(String name, Map<String, ?> variables) {
    return of("POST", "/v2/signals/broadcast")
        .with("signalName", name)
        .with("variables", variables);
  }

  /// Broadcasts a signal after the earlier commands, and after the delegates and listeners of the
  /// instances that may be about to subscribe to it. It waits at most a minute, or without a
  /// transaction for the request timeout.
  ///
  /// @param followsSignal whether it also waits for earlier signals of this kind
  public static Command signalAfterDelegates(
      String name, Map<String, ?> variables, boolean followsSignal) {
    return of(Kind.SIGNAL, "POST", "/v2/signals/broadcast")
        .with("signalName", name)
        .with("variables", variables)
        .with(WAIT, SignalWait.state(followsSignal));
  }

  /// Returns whether this command is from [#signalAfterDelegates], and still has to wait.
  public boolean waitsForDelegates() {
    return kind == Kind.SIGNAL && body.has(WAIT);
  }

  /// Sets variables of an instance or of one of its elements.
  ///
  /// @param scopeId an instance ID, or the key of an element instance
  /// @param local whether to set the variables in this scope even if an outer scope has them
  public static Command setVariables(String scopeId, Map<String, ?> variables, boolean local) {
    return ofInstance("PUT", "/v2/element-instances/", scopeId, "/variables")
        .with("variables", variables)
        .with("local", local);
  }

  public static Command cancel(String instanceId) {
    return ofInstance("POST", "/v2/process-instances/", instanceId, "/cancellation");
  }

  public static Command suspend(String instanceId) {
    return ofInstance("POST", "/v2/process-instances/", instanceId, "/suspension");
  }

  public static Command resume(String instanceId) {
    return ofInstance("POST", "/v2/process-instances/", instanceId, "/resumption");
  }

  private static Command ofInstance(String method, String resource, String id, String action) {
    if (id.isEmpty())
      throw new IllegalArgumentException("Expected an instance ID, but it is empty");
    String key = InstanceIds.isKey(id) ? id : INSTANCE;
    return of(Kind.OTHER, method, resource + key + action).orderedBy(id, null);
  }

  public static Command completeTask(long userTaskKey, Map<String, ?> variables) {
    return of("POST", "/v2/user-tasks/" + userTaskKey + "/completion")
        .with("variables", variables)
        .orderedBy(Long.toString(userTaskKey), null);
  }

  /// Assigns a user task, or unassigns it if `assignee` is null.
  public static Command assignTask(long userTaskKey, @Nullable String assignee) {
    String task = "/v2/user-tasks/" + userTaskKey;
    Command command =
        assignee == null
            ? of("DELETE", task + "/assignee")
            : of("POST", task + "/assignment").with("assignee", assignee);
    return command.orderedBy(Long.toString(userTaskKey), null);
  }

  /// Returns a job's result, for the [Inbox].
  public static Command completeJob(long jobKey, Map<String, ?> variables) {
    return of(Kind.JOB_RESULT, "POST", "/v2/jobs/" + jobKey + "/completion")
        .with("variables", variables);
  }

  /// Returns a BPMN error as a job's result, for the [Inbox].
  public static Command throwError(
      long jobKey, String code, @Nullable String message, Map<String, ?> variables) {
    return of(Kind.JOB_RESULT, "POST", "/v2/jobs/" + jobKey + "/error")
        .with("errorCode", code)
        .with("errorMessage", message)
        .with("variables", variables);
  }

  /// Sets a property of the request's body, or removes it if the value is null. The property
  /// `businessId` also orders the command.
  public Command with(String property, @Nullable Object value) {
    ObjectNode changed = body.objectNode().setAll(body);
    if (value == null) changed.remove(property);
    else changed.set(property, SkepClient.json().valueToTree(value));
    boolean orders = property.equals("businessId") && value != null;
    String business = orders ? changed.path(property).asText() : businessId;
    return new Command(kind, method, path, changed, instanceId, business, onceFor);
  }

  /// Names the instance that the command concerns. The outbox sends it after the earlier commands
  /// that have the same instance ID or the same business ID. Null leaves a value as it is.
  public Command orderedBy(@Nullable String instanceId, @Nullable String businessId) {
    return new Command(
        kind,
        method,
        path,
        body,
        instanceId == null ? this.instanceId : instanceId,
        businessId == null ? this.businessId : businessId,
        onceFor);
  }

  /// Lets only one transaction commit a command with this name, unless Skep rejects that command.
  /// In other transactions, [Outbox#send] throws Spring's `DuplicateKeyException`. The name is free
  /// again after `skep.transactions.retention`.
  public Command once(String name) {
    return new Command(
        kind, method, path, body, instanceId, businessId, Objects.requireNonNull(name));
  }

  Command at(String newPath) {
    return new Command(kind, method, newPath, body, instanceId, businessId, onceFor);
  }

  public String path() {
    return path;
  }

  /// Returns a copy of the request's body.
  public JsonNode body() {
    return body.deepCopy();
  }

  public @Nullable String instanceId() {
    return instanceId;
  }

  public @Nullable String businessId() {
    return businessId;
  }

  /// Leaves out the body, which can contain personal data.
  @Override
  public String toString() {
    return method + " " + path;
  }
}
