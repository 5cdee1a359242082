package com.example.shop;

import java.util.Date;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.springframework.stereotype.Component;

@Component
public class ShipOrder implements JavaDelegate {
  private final OrderRepository orders;
  private final EventRepository events;

  ShipOrder(OrderRepository orders, EventRepository events) {
    this.orders = orders;
    this.events = events;
  }

  @Override
  public void execute(DelegateExecution execution) {
    PurchaseOrder order =
        orders.findByProcessInstanceId(execution.getProcessInstanceId()).orElseThrow();
    Date reservedAt = (Date) execution.getVariable("reservedAt");
    String detail =
        "reserved %s, paid by %s, picked %s = %s, packed %s = %s"
            .formatted(
                reservedAt.toInstant(),
                execution.getVariable("payer"),
                execution.getVariable("pickedLines"),
                execution.getVariable("pickedPieces"),
                execution.getVariable("packedLines"),
                execution.getVariable("packedPieces"));
    events.save(new OrderEvent(order.getId(), "SHIPPED", detail));
  }
}
