package io.skep.e2e.faults;

import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.command.ClientException;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.camunda.zeebe.model.bpmn.builder.AbstractFlowNodeBuilder;
import io.skep.e2e.Models;
import io.skep.harness.Await;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// The processes of the fault suite, and what its clients send to them.
///
/// An order waits for two messages, and then for one job. Most of its messages cross partitions.
/// Besides, each partition has one instance that never ends, whose variables are registers.
final class Workload {
  /// The ID of the process, and the variable with the ID of an order.
  static final String ORDER = "order";

  static final String MESSAGE = "message";

  /// The variables in which an order keeps its messages.
  static final List<String> RECEIVED = List.of("first", "second");

  static final String TOKEN = "token";
  static final Duration TIME_TO_LIVE = Duration.ofDays(1);
  static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
  static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);
  static final int JOBS_PER_POLL = 10;

  private static final String JOB_TYPE = "jobType";
  private static final ObjectMapper JSON = new ObjectMapper();

  private Workload() {}

  /// Deploys the processes, and returns the keys of the instances with the registers.
  static List<Long> deploy(ZeebeClient client) {
    AbstractFlowNodeBuilder<?, ?> process = Bpmn.createExecutableProcess(ORDER).startEvent();
    for (String variable : RECEIVED) {
      process =
          process
              .intermediateCatchEvent(variable)
              .message(message -> message.name(MESSAGE).zeebeCorrelationKeyExpression(ORDER))
              .zeebeOutputExpression(MESSAGE, variable);
    }
    var order =
        process
            .serviceTask("work", task -> task.zeebeJobTypeExpression(JOB_TYPE))
            .endEvent()
            .done();
    long[] keys =
        Await.within(ZonedCluster.PATIENCE)
            .every(200)
            .retry(
                () -> {
                  // Partitions get deployments in order, so the second one shows both.
                  Models.deploy(client, order);
                  Models.deploy(client, Models.oneTask("registers", "never"));
                  return Models.createOnEach(client, "registers", ZonedCluster.PARTITIONS);
                },
                failure -> failure instanceof ClientException);
    return Arrays.stream(keys).skip(1).boxed().toList();
  }

  static Map<String, String> variablesOf(Request.Write write) {
    return write.variables().stream().collect(toMap(name -> name, _ -> write.value()));
  }

  static Map<String, String> variablesOf(Request.Create create) {
    return Map.of(ORDER, create.order(), JOB_TYPE, create.jobType());
  }

  static Map<String, String> variablesOf(Request.Publish publish) {
    return Map.of(MESSAGE, publish.message());
  }

  static Map<String, String> variablesOf(Request.Complete complete) {
    return Map.of(TOKEN, complete.token());
  }

  static String json(Map<String, ?> object) {
    return JSON.valueToTree(object).toString();
  }

  static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
