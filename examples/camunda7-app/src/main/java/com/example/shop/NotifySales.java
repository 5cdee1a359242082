package com.example.shop;

import org.camunda.bpm.engine.delegate.DelegateTask;
import org.camunda.bpm.engine.delegate.TaskListener;
import org.springframework.stereotype.Component;

@Component
public class NotifySales implements TaskListener {
  private final EventRepository events;

  NotifySales(EventRepository events) {
    this.events = events;
  }

  @Override
  public void notify(DelegateTask task) {
    String orderId = task.getExecution().getProcessBusinessKey();
    events.save(new OrderEvent(orderId, "SALES_NOTIFIED", task.getName()));
  }
}
