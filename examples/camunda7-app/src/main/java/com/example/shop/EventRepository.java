package com.example.shop;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

public interface EventRepository extends JpaRepository<OrderEvent, Long> {
  List<OrderEvent> findByOrderIdOrderById(String orderId);
}
