package com.example.shop;

import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.ExecutionListener;
import org.springframework.stereotype.Component;

@Component
public class CloseOrder implements ExecutionListener {
  private final EventRepository events;

  CloseOrder(EventRepository events) {
    this.events = events;
  }

  @Override
  public void notify(DelegateExecution execution) {
    Long invoiceId = (Long) execution.getVariable("invoiceId");
    events.save(
        new OrderEvent(execution.getProcessBusinessKey(), "CLOSED", "invoice " + invoiceId));
  }
}
