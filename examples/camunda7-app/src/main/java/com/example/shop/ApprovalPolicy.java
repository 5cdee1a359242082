package com.example.shop;

import org.springframework.stereotype.Component;

@Component
public class ApprovalPolicy {
  public boolean needsApproval(long amount) {
    return amount > 100;
  }
}
