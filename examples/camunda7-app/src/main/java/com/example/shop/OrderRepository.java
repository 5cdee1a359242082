package com.example.shop;

import java.util.Optional;
import org.springframework.data.jpa.repository.JpaRepository;

public interface OrderRepository extends JpaRepository<PurchaseOrder, String> {
  Optional<PurchaseOrder> findByProcessInstanceId(String processInstanceId);
}
