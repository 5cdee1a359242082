package io.skep.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.adapter.rest.dev.FolderRoutes;
import io.skep.bootstrap.command.RestoreAtStart;
import io.skep.bootstrap.embedded.EmbeddedWorker;
import io.skep.bootstrap.outgoing.Outgoing;
import io.skep.bootstrap.training.ClassPreloader;
import io.skep.bootstrap.training.WarmUp;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.dev.DevFolder;
import io.skep.port.out.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/// A broker in another program's JVM, such as that of a test. Speaks in types of the JDK alone, so
/// that it can be called out of another class loader; variables are texts in JSON. What is refused
/// ends in an [IllegalStateException] with the broker's words.
public final class EmbeddedBroker implements AutoCloseable {
  private static final String TENANT = "<default>";

  private final BrokerComponent broker;
  private final EmbeddedProcess process;

  private EmbeddedBroker(BrokerComponent broker, EmbeddedProcess process) {
    this.broker = broker;
    this.process = process;
  }

  /// Starts one.
  ///
  /// @param directory for its data
  /// @param settings by key, as on the command line; nothing else is read
  /// @throws RuntimeException if it cannot start, or would have to wait for a restore; the message
  ///   says why
  public static EmbeddedBroker start(Path directory, Map<String, String> settings) {
    ClassPreloader.start();
    var arguments = new ArrayList<String>();
    settings.forEach((key, value) -> arguments.add(key + "=" + value));
    // Only to find the manual: the installation's configuration and data are not this broker's.
    String home = System.getProperty("skep.home");
    Map<String, String> properties = home == null ? Map.of() : Map.of("skep.home", home);
    var inputs = new Inputs(arguments, properties, Map.of(), null, directory, directory);
    Configuration configuration = Configuration.load(Role.BROKER, inputs);
    Outgoing.install(configuration, Map.of());
    BrokerConfig config = BrokerConfig.ofEmbedded(configuration);
    try {
      return start(configuration, config);
    } catch (RestoreAtStart.Restored restored) {
      restored.finish();
      return start(configuration, config);
    }
  }

  private static EmbeddedBroker start(Configuration configuration, BrokerConfig config) {
    BrokerComponent broker = DaggerBrokerComponent.factory().create(config);
    RestoreAtStart gate = RestoreAtStart.of(configuration, config, broker.progress(), Map.of());
    if (gate != null) broker.internalApi().startThrough(gate.withoutWaiting());
    broker.watch().open();
    var process = new EmbeddedProcess(config, broker);
    process.start();
    // Tests begin with a model, and the first one is read slowly. The memory is theirs to care for.
    new WarmUp(broker.reader(), false).start();
    return new EmbeddedBroker(broker, process);
  }

  BrokerComponent component() {
    return broker;
  }

  /// Where clients find the gateway, by gRPC. Begins to listen, like the next two.
  public int gatewayPort() {
    return process.gatewayPort();
  }

  /// Where clients find it by REST.
  public int restPort() {
    return process.restPort();
  }

  /// Lets the console edit the folder of `skep dev`. Call it before [#restPort].
  ///
  /// @param secret what the console must present; `null` to serve local addresses instead
  public void serve(DevFolder folder, String secret) {
    new FolderRoutes(folder, secret).addTo(broker.rest().get().routes());
  }

  /// Where probes find the broker, and tests its clock.
  public int monitoringPort() {
    return process.monitoringPort();
  }

  /// Deploys files together.
  ///
  /// @param files contents by name
  /// @return the deployment's key
  /// @throws IllegalStateException also if a release or a staging policy keeps the files from
  ///   becoming the default
  public long deploy(Map<String, byte[]> files) {
    var resources = new ArrayList<Resource>();
    files.forEach((name, content) -> resources.add(new Resource(name, content)));
    var command = new DeployResources(resources, TENANT);

    var answer = (Answer.ResourcesDeployed) run(command.withNotices());
    for (ReleaseNotice notice : answer.notices())
      if (notice.kind() != ReleaseNotice.Kind.ROLLOUT_ENDED)
        throw new IllegalStateException(notice.message());
    return answer.deploymentKey();
  }

  /// What deploys again all that any client has deployed from the last purge until now.
  public Runnable redeployment() {
    List<DeployResources> deployments = broker.watch().deployments();
    return () -> deployments.forEach(this::run);
  }

  /// Starts an instance of the latest version.
  ///
  /// @return its key
  public long create(String processId, String variables) {
    var command = new CreateProcessInstance(processId, -1, 0, json(variables), null, TENANT);
    return ((Answer.InstanceCreated) run(command)).processInstanceKey();
  }

  public void publish(String name, String correlationKey, long timeToLiveMs, String variables) {
    run(new PublishMessage(name, correlationKey, timeToLiveMs, "", json(variables), TENANT));
  }

  public void broadcast(String signal, String variables) {
    run(new BroadcastSignal(signal, json(variables), TENANT));
  }

  private static JsonObject json(String text) {
    return JsonObject.parse(text.getBytes(UTF_8));
  }

  private Answer run(Command command) {
    return switch (broker.gateway().ask(command, 0).join()) {
      case Reply.Answered(Rejection rejection) ->
          throw new IllegalStateException(rejection.message());
      case Reply.Answered done -> done.answer();
      case Reply.Refused refused -> throw new IllegalStateException(refused.message());
    };
  }

  /// Does jobs of a type until what is returned is closed.
  ///
  /// @param handler is given `key`, `type`, `elementId`, `processInstanceKey`, `retries`, `headers`
  ///   and `variables`, the last two as JSON. It gives `variables` to complete the job, and with
  ///   them `retries` (an [Integer]) to fail it or `errorCode` to throw a BPMN error, each with a
  ///   `message` if there is one
  public AutoCloseable work(
      String type, Function<Map<String, Object>, Map<String, Object>> handler) {
    var worker = new EmbeddedWorker(type, handler, broker.jobs(), broker.gateway());
    worker.ask();
    return worker;
  }

  /// The time of processes, epoch milliseconds.
  public long nowMs() {
    return join(broker.clock().nowMs());
  }

  /// Moves the time of processes on.
  public void addTime(long spanMs) {
    join(broker.clock().add(spanMs));
  }

  /// Stops the clock that processes use at the given time.
  public void pinTime(long epochMs) {
    join(broker.clock().pin(epochMs));
  }

  /// Makes processes use the machine's clock again.
  public void resetTime() {
    join(broker.clock().reset());
  }

  /// Deletes everything.
  public void purge() {
    join(broker.purge().purge());
  }

  private static <T> T join(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw new IllegalStateException(e.getCause().getMessage(), e);
    }
  }

  /// What a process instance has done and what it waits for: `process` and `state`; `passed`,
  /// `terminated` and `active` with ids of elements; `waiting` with sentences and `waitingKeys`
  /// with keys by element; `incidents` with sentences; `variables` and `localVariables` as JSON by
  /// name. Empty if it is not known.
  public Map<String, Object> instance(long processInstanceKey) {
    return broker.watch().describe(processInstanceKey);
  }

  /// Waits until something happens.
  ///
  /// @param seen what this returned last, -1 to know at once
  public long awaitChange(long seen, long atMostMs) throws InterruptedException {
    return broker.watch().awaitChange(seen, atMostMs);
  }

  @Override
  public void close() {
    process.stop();
  }
}
