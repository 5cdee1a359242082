package io.skep.e2e.faults;

import static io.skep.e2e.faults.Violation.Kind.DUPLICATED;
import static io.skep.e2e.faults.Violation.Kind.LOST;
import static io.skep.e2e.faults.Violation.Kind.MESSAGE_OVERTAKEN;
import static io.skep.e2e.faults.Violation.Kind.STUCK;
import static io.skep.e2e.faults.Violation.Kind.UNCAUSED_EFFECT;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Compares the calls for an order with its stored instance: each acknowledged call has had its
/// effect, no refused call has had one, and no call has had two.
final class OrderModel {
  private final List<Call> creations = new ArrayList<>();
  private final Map<String, Call> publications = new LinkedHashMap<>();
  private final Map<String, Call> completions = new LinkedHashMap<>();
  private final List<StoredOrder> instances = new ArrayList<>();
  private final List<Violation> violations = new ArrayList<>();

  private OrderModel() {}

  static List<Violation> check(List<Call> calls, List<StoredOrder> stored) {
    var orders = new LinkedHashMap<String, OrderModel>();
    for (Call call : calls) {
      if (!call.mayHaveRun()) continue;
      if (call.request() instanceof Request.Create create)
        of(orders, create.order()).creations.add(call);
      else if (call.request() instanceof Request.Publish publish)
        of(orders, publish.order()).publications.put(publish.message(), call);
      else if (call.request() instanceof Request.Complete complete)
        of(orders, complete.order()).completions.put(complete.token(), call);
    }
    for (StoredOrder instance : stored) of(orders, instance.order()).instances.add(instance);
    return orders.values().stream().flatMap(order -> order.check().stream()).toList();
  }

  private static OrderModel of(Map<String, OrderModel> orders, String order) {
    return orders.computeIfAbsent(order, _ -> new OrderModel());
  }

  private List<Violation> check() {
    for (Call creation : creations) {
      if (creation.reply() instanceof Reply.Created(long key)
          && instances.stream().noneMatch(instance -> instance.instanceKey() == key))
        violations.add(Violation.of(LOST, creation));
    }
    if (instances.size() > 1) violations.add(Violation.of(DUPLICATED, instances, creations));
    else if (instances.size() == 1) check(instances.getFirst());
    else
      completions.values().stream()
          .filter(Call::isAcknowledged)
          .forEach(completion -> violations.add(Violation.of(LOST, completion)));
    return violations;
  }

  private void check(StoredOrder instance) {
    if (creations.isEmpty()) violations.add(Violation.of(UNCAUSED_EFFECT, instance));
    if (!instance.isCompleted())
      violations.add(Violation.of(STUCK, instance, publications.values()));
    checkMessages(instance);
    if (instance.isCompleted() && !completions.containsKey(instance.token()))
      violations.add(Violation.of(UNCAUSED_EFFECT, instance));
    completions.forEach(
        (token, completion) -> {
          if (completion.isAcknowledged() && !token.equals(instance.token()))
            violations.add(Violation.of(LOST, completion, instance));
        });
  }

  /// An order can get more messages than it waits for, so a lost message shows as an overtaken one.
  private void checkMessages(StoredOrder instance) {
    List<String> received = instance.messages();
    if (Set.copyOf(received).size() < received.size()) {
      violations.add(Violation.of(DUPLICATED, instance, publications.values()));
      return;
    }
    for (int i = 0; i < received.size(); i++) {
      Call cause = publications.get(received.get(i));
      if (cause == null) {
        violations.add(Violation.of(UNCAUSED_EFFECT, instance));
        continue;
      }
      List<String> earlier = received.subList(0, i);
      publications.forEach(
          (message, other) -> {
            if (other.precedes(cause) && !earlier.contains(message))
              violations.add(Violation.of(MESSAGE_OVERTAKEN, other, cause, instance));
          });
    }
  }
}
