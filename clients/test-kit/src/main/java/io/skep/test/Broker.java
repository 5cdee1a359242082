package io.skep.test;

import java.util.Map;
import java.util.function.Function;

/// A broker in this JVM, as `io.skep.bootstrap.EmbeddedBroker` describes it. Variables are JSON.
interface Broker extends AutoCloseable {
  int gatewayPort();

  int restPort();

  int monitoringPort();

  long deploy(Map<String, byte[]> files);

  Runnable redeployment();

  long create(String processId, String variables);

  void publish(String name, String correlationKey, long timeToLiveMs, String variables);

  void broadcast(String signal, String variables);

  AutoCloseable work(String type, Function<Map<String, Object>, Map<String, Object>> handler);

  long nowMs();

  void addTime(long spanMs);

  void pinTime(long epochMs);

  void resetTime();

  void purge();

  Map<String, Object> instance(long processInstanceKey);

  long awaitChange(long seen, long atMostMs) throws InterruptedException;

  @Override
  void close();
}
