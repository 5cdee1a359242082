package io.skep.benchmarks.figures;

import java.io.IOException;

/// Fills a broker with definitions and instances, through its public APIs.
final class Filler {
  /// The ID of the process at whose service task the waiting instances are.
  static final String WAITING_PROCESS = "waiting-create";

  private static final int FILES_PER_DEPLOYMENT = 250;

  private final Plan plan;
  private final Broker broker;
  private long definitions;
  private long ended;
  private long waiting;

  Filler(Plan plan, Broker broker) {
    this.plan = plan;
    this.broker = broker;
  }

  /// Adds to what the broker has, until it has at least this much.
  void fillTo(Size size) throws IOException, InterruptedException {
    while (definitions < size.definitions()) {
      var body = new StringBuilder();
      for (int i = 0; i < FILES_PER_DEPLOYMENT && definitions < size.definitions(); i++)
        body.append(file(definitions++));
      broker.post("/v2/deployments", "multipart/form-data; boundary=file", body + "--file--\r\n");
    }
    ended += create("result", "ended", size.ended() - ended);
    waiting += create("create", "waiting", size.waiting() - waiting);
  }

  private static String file(long number) {
    return """
      --file\r
      Content-Disposition: form-data; name="resources"; filename="p%1$d.bpmn"\r
      \r
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="figures">
        <process id="p%1$d" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
          <manualTask id="task"/>
        </process>
      </definitions>\r
      """
        .formatted(number);
  }

  /// Adds the waiting instances of one second.
  void addSome() throws IOException {
    waiting += create("create", "waiting", 1);
  }

  Size size() {
    return new Size(waiting, ended, definitions);
  }

  private long create(String scenario, String prefix, long count) throws IOException {
    String[] options = {"--scenario", scenario, "--process", prefix, "--in-flight", "512"};
    long created = 0;
    for (int seconds = 1; created < count; ) {
      Load load = Load.run(plan, broker, seconds, options);
      created += load.operations();
      // Half of the estimate, since the rate grows while the JVM warms up.
      long estimate = (count - created) * seconds / Math.max(1, load.operations());
      seconds = Math.clamp(estimate / 2, 1, 20);
    }
    return created;
  }
}
