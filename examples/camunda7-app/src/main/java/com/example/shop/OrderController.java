package com.example.shop;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.MismatchingMessageCorrelationException;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.camunda.bpm.engine.task.Task;
import org.camunda.bpm.engine.variable.Variables;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** Each call changes the order and its process instance in one transaction, and can be repeated. */
@RestController
@RequestMapping("/orders/{id}")
@Transactional
public class OrderController {
  private static final long CREDIT_LIMIT = 10_000;

  private final OrderRepository orders;
  private final EventRepository events;
  private final RuntimeService runtimeService;
  private final TaskService taskService;

  OrderController(
      OrderRepository orders,
      EventRepository events,
      RuntimeService runtimeService,
      TaskService taskService) {
    this.orders = orders;
    this.events = events;
    this.runtimeService = runtimeService;
    this.taskService = taskService;
  }

  /** Places an order with one line for each quantity. */
  @PutMapping
  public void place(
      @PathVariable String id,
      @RequestParam long amount,
      @RequestParam(defaultValue = "1") List<Integer> quantities) {
    if (orders.existsById(id)) return;
    PurchaseOrder order = orders.save(new PurchaseOrder(id, amount));
    Map<String, Object> variables =
        Variables.putValue("amount", amount)
            .putValue("quantities", quantities)
            .putValue("pickedLines", new ArrayList<Integer>())
            .putValue("pickedPieces", 0)
            .putValue("packedLines", new ArrayList<Integer>())
            .putValue("packedPieces", 0);
    ProcessInstance instance =
        runtimeService.startProcessInstanceByKey("shop-order", id, variables);
    order.setProcessInstanceId(instance.getId());
    // This late check rolls back the order and the start together.
    if (amount > CREDIT_LIMIT)
      throw new ResponseStatusException(HttpStatus.UNPROCESSABLE_ENTITY, "Over the credit limit");
  }

  @PutMapping("/approval")
  public void approve(@PathVariable String id, @RequestParam String user) {
    PurchaseOrder order = find(id);
    if (order.isApproved()) return;
    Task task =
        taskService
            .createTaskQuery()
            .processInstanceId(order.getProcessInstanceId())
            .taskCandidateGroup("sales")
            .singleResult();
    if (task == null) throw new ResponseStatusException(HttpStatus.CONFLICT, "Nothing to approve");
    order.approve();
    events.save(new OrderEvent(id, "APPROVED", user));
    taskService.claim(task.getId(), user);
    taskService.complete(task.getId(), Map.of("approver", user));
  }

  @PutMapping("/payment")
  public void pay(@PathVariable String id, @RequestParam String payer) {
    PurchaseOrder order = find(id);
    if (order.isPaid()) return;
    order.pay();
    events.save(new OrderEvent(id, "PAID", payer));
    try {
      runtimeService
          .createMessageCorrelation("paid")
          .processInstanceBusinessKey(id)
          .setVariable("payer", payer)
          .correlate();
    } catch (MismatchingMessageCorrelationException e) {
      throw new ResponseStatusException(HttpStatus.CONFLICT, "No payment is due", e);
    }
  }

  @GetMapping("/events")
  public List<OrderEvent> events(@PathVariable String id) {
    return events.findByOrderIdOrderById(id);
  }

  private PurchaseOrder find(String id) {
    return orders.findById(id).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
  }
}
