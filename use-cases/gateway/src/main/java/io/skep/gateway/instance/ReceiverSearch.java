package io.skep.gateway.instance;

import static io.skep.domain.view.MessageSubscriptionFields.BUSINESS_ID;
import static io.skep.domain.view.MessageSubscriptionFields.CORRELATION_KEY;
import static io.skep.domain.view.MessageSubscriptionFields.ELEMENT_INSTANCE_KEY;
import static io.skep.domain.view.MessageSubscriptionFields.IS_OPEN;
import static io.skep.domain.view.MessageSubscriptionFields.MESSAGE_NAME;
import static io.skep.domain.view.MessageSubscriptionFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.MessageSubscriptionFields.PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.MessageSubscriptionFields.TENANT_ID;
import static io.skep.port.in.query.MessageDeliveries.RECEIVER_LIMIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.engine.Rejection;
import io.skep.domain.json.JsonObject;
import io.skep.domain.problem.ProblemCode;
import io.skep.domain.search.NumberTexts;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageStartFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.MessageDeliveries.Failed;
import io.skep.port.in.query.MessageDeliveries.Found;
import io.skep.port.in.query.MessageDeliveries.Message;
import io.skep.port.in.query.MessageDeliveries.Mode;
import io.skep.port.in.query.MessageDeliveries.Pending;
import io.skep.port.in.query.MessageDeliveries.Receiver;
import io.skep.port.in.query.MessageDeliveries.Result;
import io.skep.port.in.query.MessageDeliveries.Selection;
import io.skep.port.in.query.MessageDeliveries.Start;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Decides where one message goes. Its sender selects instances, whereas the engine needs a
/// correlation key, so this finds the selected subscriptions and their keys. All methods block.
final class ReceiverSearch {
  private static final Permit CREATE =
      new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.CREATE_PROCESS_INSTANCE);

  private static final Condition NOT_SUSPENDED =
      new Condition.Unrelated(
          new Condition.Related(
              Entity.PROCESS_INSTANCE,
              ProcessInstanceFields.PROCESS_INSTANCE_KEY,
              PROCESS_INSTANCE_KEY,
              ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.SUSPENDED)));

  private final OpenWork work;
  private final TenantScope scope;
  private final Selection selection;
  private final List<Condition> ofSubscriptions = new ArrayList<>(List.of(NOT_SUSPENDED));
  private final List<Condition> ofInstances = new ArrayList<>();

  /// The root instances that were busy at each look so far; `null` before the first look. Work that
  /// begins later is not waited for.
  private @Nullable Set<Long> busy;

  /// The engine delivers a message to the oldest subscription of each process at this address.
  ///
  /// @param businessId empty to reach instances with any business ID
  private record Address(String correlationKey, String businessId) {
    static Address of(Hit subscription) {
      return new Address(
          requireNonNullElse(CORRELATION_KEY.of(subscription), ""),
          requireNonNullElse(BUSINESS_ID.of(subscription), ""));
    }

    List<Address> reachedBy() {
      return businessId.isEmpty() ? List.of(this) : List.of(this, new Address(correlationKey, ""));
    }
  }

  ReceiverSearch(OpenWork work, TenantScope scope, Selection selection) {
    this.work = work;
    this.scope = scope;
    this.selection = selection;
    Long key = selection.processInstanceKey();
    if (key != null) {
      ofSubscriptions.add(PROCESS_INSTANCE_KEY.equalTo(key));
      ofInstances.add(ProcessInstanceFields.PROCESS_INSTANCE_KEY.equalTo(key));
    }
    if (!selection.businessId().isEmpty()) {
      ofSubscriptions.add(BUSINESS_ID.equalTo(selection.businessId()));
      ofInstances.add(ProcessInstanceFields.BUSINESS_ID.equalTo(selection.businessId()));
    }
    addValues(selection.variables(), PROCESS_INSTANCE_KEY, ofSubscriptions);
    addValues(selection.variables(), ProcessInstanceFields.PROCESS_INSTANCE_KEY, ofInstances);
    addValues(selection.localVariables(), ELEMENT_INSTANCE_KEY, ofSubscriptions);
  }

  private static void addValues(JsonObject values, Field scopeKey, List<Condition> conditions) {
    for (int i = 0; i < values.size(); i++)
      conditions.add(
          new Condition.Related(
              Entity.VARIABLE,
              VariableFields.SCOPE_KEY,
              scopeKey,
              Condition.all(
                  VariableFields.NAME.equalTo(values.name(i)),
                  VariableFields.VALUE.in(NumberTexts.of(new String(values.value(i), UTF_8))))));
  }

  /// Waits while more receivers are wanted and may come, and returns the plan.
  Result plan(SearchPauses backoff) {
    if (selection.mode() == Mode.START) return decide(List.of(), start(), List.of());
    while (true) {
      List<Hit> waiting = selected();
      if (!waiting.isEmpty() && isEnough(waiting)) return decide(waiting, null, List.of());
      Start start = waiting.isEmpty() ? start() : null;
      if (start != null) return decide(waiting, start, List.of());
      List<Pending> pending = pending(waiting);
      // An instance that has reached its event since the first search is no longer busy.
      waiting = selected();
      Set<Long> arrived = instancesOf(waiting);
      pending.removeIf(each -> arrived.contains(each.processInstanceKey()));
      if (isEnough(waiting) || pending.stream().noneMatch(Pending::isBusy) || !backoff.pause())
        return decide(waiting, null, pending);
    }
  }

  private boolean isEnough(List<Hit> waiting) {
    Long expected = selection.expectedCount();
    if (expected != null) return waiting.size() >= expected;
    return selection.mode() == Mode.ONE && !waiting.isEmpty();
  }

  /// Any job may lead the only receiver to its event. Beside other receivers, or without criteria,
  /// only delegates count: Camunda 7 would have run them by now.
  private List<Pending> pending(List<Hit> waiting) {
    List<Hit> instances;
    Set<Long> roots;
    if (ofInstances.isEmpty()) {
      roots =
          busy != null
              ? work.withDelegates(scope, busy)
              : work.withDelegatesIn(
                  scope,
                  selection.tenantId(),
                  model -> model.staticNames().messages().contains(selection.name()));
      instances =
          roots.isEmpty()
              ? List.of()
              : work.instances(scope, ProcessInstanceFields.PROCESS_INSTANCE_KEY.in(roots));
    } else {
      instances =
          work.instances(
              scope,
              Condition.all(
                  ProcessInstanceFields.TENANT_ID.equalTo(selection.tenantId()),
                  new Condition.All(ofInstances)));
      Set<Long> followed = busy;
      List<Long> among =
          instances.stream()
              .map(OpenWork::rootOfInstance)
              .filter(root -> followed == null || followed.contains(root))
              .toList();
      roots = waiting.isEmpty() ? work.withJobs(scope, among) : work.withDelegates(scope, among);
    }
    busy = roots;
    var pending = new ArrayList<Pending>();
    for (Hit each : instances)
      pending.add(
          new Pending(
              each.id(),
              requireNonNullElse(ProcessInstanceFields.BUSINESS_ID.of(each), ""),
              roots.contains(OpenWork.rootOfInstance(each))));
    return pending;
  }

  /// Whether any process has a start event for the message.
  boolean hasStartEvent() {
    return startEvent() != null;
  }

  private @Nullable Hit startEvent() {
    Condition named =
        Condition.all(
            MessageStartFields.MESSAGE_NAME.equalTo(selection.name()),
            MessageStartFields.TENANT_ID.equalTo(selection.tenantId()));
    List<Hit> events =
        work.find(
            PermissionBypass.toFindTarget(scope),
            new Search(Entity.MESSAGE_START, named, List.of(), Page.first(1), false));
    return events.isEmpty() ? null : events.getFirst();
  }

  private @Nullable Start start() {
    Hit event = selection.processInstanceKey() == null ? startEvent() : null;
    if (event == null) return null;
    String processId = requireNonNull(MessageStartFields.PROCESS_DEFINITION_ID.of(event));
    if (!scope.grants().reach(CREATE).has(processId))
      throw new ReadForbiddenException(
          List.of(CREATE), "process that the message '%s' starts".formatted(selection.name()));
    return new Start(
        0,
        processId,
        requireNonNullElse(MessageStartFields.PROCESS_DEFINITION_VERSION.of(event), 0L),
        requireNonNull(MessageStartFields.PROCESS_DEFINITION_KEY.of(event)));
  }

  private Result decide(List<Hit> waiting, @Nullable Start start, List<Pending> pending) {
    if (waiting.size() > 1 && selection.mode() == Mode.ONE)
      return conflict(
          ProblemCode.AMBIGUOUS_RECEIVER,
          "one subscription to the message '%s' to match, but several do. Narrow the selection, or send it to all");
    if (waiting.size() == RECEIVER_LIMIT)
      return conflict(
          null,
          "fewer than "
              + RECEIVER_LIMIT
              + " subscriptions to the message '%s' to match, but more do");
    Long expected = selection.expectedCount();
    if (expected != null && expected != waiting.size())
      return conflict(
          null,
          expected + " subscriptions to the message '%s' to match, but " + waiting.size() + " do");
    if (start != null
        && reachedAt(List.of("")).containsKey(new Address("", selection.businessId())))
      return conflict(
          ProblemCode.SHARED_CORRELATION_KEY,
          "the message '%s' to start a process, but an instance that is not selected waits for it with an empty correlation key");
    var groups = new LinkedHashMap<Address, List<Hit>>();
    for (Hit each : waiting)
      groups.computeIfAbsent(Address.of(each), _ -> new ArrayList<>()).add(each);
    Map<Address, Integer> reached =
        reachedAt(groups.keySet().stream().map(Address::correlationKey).distinct().toList());
    var messages = new ArrayList<Message>();
    for (var group : groups.entrySet()) {
      if (reached.getOrDefault(group.getKey(), 0) > group.getValue().size())
        return conflict(
            ProblemCode.SHARED_CORRELATION_KEY,
            "only the selected instances to wait for the message '%s' with the same correlation key, but others do too. Give the message a correlation key that identifies one instance");
      messages.addAll(messagesTo(group.getKey(), group.getValue()));
    }
    return new Found(messages, start, List.copyOf(pending));
  }

  /// Counts the subscriptions that a message to each address with one of these keys could reach.
  private Map<Address, Integer> reachedAt(List<String> correlationKeys) {
    var counts = new HashMap<Address, Integer>();
    if (correlationKeys.isEmpty()) return counts;
    String businessId = selection.businessId();
    Condition sharing =
        Condition.all(
            CORRELATION_KEY.in(correlationKeys),
            businessId.isEmpty() ? Condition.ALWAYS : BUSINESS_ID.equalTo(businessId));
    for (Hit each : subscriptions(sharing, RECEIVER_LIMIT))
      for (Address address : Address.of(each).reachedBy()) counts.merge(address, 1, Integer::sum);
    return counts;
  }

  /// Instances of one process that share an address each need their own message.
  private static List<Message> messagesTo(Address address, List<Hit> subscriptions) {
    var rounds = new ArrayList<List<Receiver>>();
    var counts = new HashMap<String, Integer>();
    for (Hit each : subscriptions) {
      int round = counts.merge(String.valueOf(PROCESS_DEFINITION_ID.of(each)), 1, Integer::sum) - 1;
      if (round == rounds.size()) rounds.add(new ArrayList<>());
      rounds
          .get(round)
          .add(
              new Receiver(
                  requireNonNull(PROCESS_INSTANCE_KEY.of(each)),
                  requireNonNull(ELEMENT_INSTANCE_KEY.of(each))));
    }
    return rounds.stream()
        .map(each -> new Message(address.correlationKey(), address.businessId(), each))
        .toList();
  }

  /// How many of these receivers still wait for the message.
  int countWaiting(List<Receiver> receivers) {
    return waiting(receivers).size();
  }

  /// The messages for those of some receivers that still wait.
  ///
  /// @param earlier a message to the address of the receivers
  List<Message> replan(Message earlier, List<Receiver> receivers) {
    var address = new Address(earlier.correlationKey(), earlier.businessId());
    return messagesTo(address, waiting(receivers));
  }

  private List<Hit> waiting(List<Receiver> receivers) {
    if (receivers.isEmpty()) return List.of();
    List<Long> elements = receivers.stream().map(Receiver::elementInstanceKey).toList();
    return subscriptions(ELEMENT_INSTANCE_KEY.in(elements), RECEIVER_LIMIT);
  }

  /// The elements that have taken some messages so far, by the message's key.
  Map<Long, List<Receiver>> takersOf(Set<Long> messageKeys) {
    Condition ofMessages =
        Condition.all(
            CorrelatedMessageSubscriptionFields.MESSAGE_KEY.in(messageKeys),
            CorrelatedMessageSubscriptionFields.ELEMENT_INSTANCE_KEY.exists(true));
    var takers = new HashMap<Long, List<Receiver>>();
    Entity entity = Entity.CORRELATED_MESSAGE_SUBSCRIPTION;
    for (Hit each :
        work.find(
            scope, new Search(entity, ofMessages, List.of(), Page.first(RECEIVER_LIMIT), false))) {
      var taker =
          new Receiver(
              requireNonNull(CorrelatedMessageSubscriptionFields.PROCESS_INSTANCE_KEY.of(each)),
              requireNonNull(CorrelatedMessageSubscriptionFields.ELEMENT_INSTANCE_KEY.of(each)));
      long messageKey = requireNonNull(CorrelatedMessageSubscriptionFields.MESSAGE_KEY.of(each));
      takers.computeIfAbsent(messageKey, _ -> new ArrayList<>()).add(taker);
    }
    return takers;
  }

  private List<Hit> selected() {
    return subscriptions(
        new Condition.All(ofSubscriptions), selection.mode() == Mode.ALL ? RECEIVER_LIMIT : 2);
  }

  private List<Hit> subscriptions(Condition condition, int limit) {
    Condition open =
        Condition.all(
            MESSAGE_NAME.equalTo(selection.name()),
            TENANT_ID.equalTo(selection.tenantId()),
            IS_OPEN.equalTo(true),
            condition);
    return work.find(
        scope, new Search(Entity.MESSAGE_SUBSCRIPTION, open, List.of(), Page.first(limit), false));
  }

  private static Set<Long> instancesOf(List<Hit> subscriptions) {
    return subscriptions.stream()
        .map(each -> requireNonNull(PROCESS_INSTANCE_KEY.of(each)))
        .collect(Collectors.toSet());
  }

  /// @param expectation follows "Expected", with `%s` for the name of the message
  private Failed conflict(@Nullable ProblemCode code, String expectation) {
    String text = "Expected " + expectation.replace("%s", selection.name());
    return new Failed(
        new Reply.Answered(new Rejection(Rejection.Reason.INVALID_STATE, text, code)));
  }
}
