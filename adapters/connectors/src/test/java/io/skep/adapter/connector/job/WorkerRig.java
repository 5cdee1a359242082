package io.skep.adapter.connector.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.bpmn.description.DescriptionScan;
import io.skep.adapter.bpmn.feel.Feel;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.adapter.connector.OutboundConnectors;
import io.skep.adapter.connector.core.Cluster;
import io.skep.adapter.connector.core.Documents;
import io.skep.adapter.connector.core.JsonFeel;
import io.skep.adapter.connector.core.RulesProbe;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.http.AllowedHost;
import io.skep.adapter.connector.http.GuardedHttp;
import io.skep.adapter.connector.http.HttpSettings;
import io.skep.adapter.connector.http.MemberPorts;
import io.skep.adapter.connector.http.Resolver;
import io.skep.adapter.connector.identity.PodIdentities;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.ConnectorSettings;
import io.skep.adapter.connector.setting.IdentitySettings;
import io.skep.adapter.connector.setting.IdentitySettings.Grant;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.adapter.connector.setting.ServiceUrls;
import io.skep.adapter.connector.setting.WebhookSettings;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.protocol.PartitionQuery.ReadDefinition;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.DefinitionRead;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.JobActivation;
import io.skep.port.in.TenantScope;
import io.skep.port.out.CallSpan;
import io.skep.port.out.ConnectorMetrics;
import io.skep.port.out.ProviderPauses;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.SpanSink;
import io.skep.port.out.secret.FakeSecretStore;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/// The worker with its connectors, between a test that plays the gateway and hosts on loopback.
public final class WorkerRig implements AutoCloseable {
  public static final int MAX_CALLS = 2;
  public static final int MAX_BODY_BYTES = 200_000;
  public static final int MAX_MESSAGE_BYTES = 100_000;

  /// The only tenant that may use the pod's identities, and only at the URL of the services.
  public static final String IDENTITY_TENANT = "trusted";

  private static final ProcessReader FEEL =
      new ProcessReader() {
        @Override
        public Reading read(String resourceName, byte[] content) {
          throw new UnsupportedOperationException();
        }

        @Override
        public ModelDescription describe(byte[] file) {
          return DescriptionScan.of(file);
        }

        @Override
        public Expression readExpression(String text) {
          try {
            return Feel.parse(text.substring(1));
          } catch (FeelSyntaxException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
          }
        }
      };

  public final FakeSecretStore secrets = new FakeSecretStore();
  public final AtomicLong nowMs = new AtomicLong();

  /// The variables that describe the pod's identities.
  public final Map<String, String> environment = new ConcurrentHashMap<>();

  /// All that was sent to the cluster.
  public final List<PartitionRequest> sent = new CopyOnWriteArrayList<>();

  /// The cluster's reply; where it gives `null`, the usual one.
  public volatile Function<PartitionRequest, Reply> replies = _ -> null;

  /// What the broker sends with each job if it is asked; `null` for a broker before 0.6.
  public volatile ModelRules rules = ModelRules.CURRENT;

  volatile boolean typeHasRetryPolicy;

  final RulesProbe probe = new RulesProbe(FEEL);

  final BlockingQueue<ConnectorMetrics.Outcome> counted = new LinkedBlockingQueue<>();
  public final List<CallSpan> spans = new CopyOnWriteArrayList<>();
  final ConnectorWorker worker;

  /// By default, a job that waits for a provider only advances [#nowMs].
  volatile Ticker ticker =
      new Ticker() {
        @Override
        public long nowMs() {
          return nowMs.get();
        }

        @Override
        public void sleep(long ms) {
          Ticker.SYSTEM.sleep(0);
          nowMs.addAndGet(ms);
        }
      };

  private final MemoryDocuments store = new MemoryDocuments();
  private final ConnectorCore core;
  private final Map<Long, String> models = new ConcurrentHashMap<>();
  private final Map<String, BlockingQueue<Poll>> polls = new ConcurrentHashMap<>();
  private final BlockingQueue<JobCommand> outcomes = new LinkedBlockingQueue<>();
  private final List<Runnable> scheduled = new CopyOnWriteArrayList<>();
  private final AtomicLong keys = new AtomicLong(1L << 51);

  /// A request for jobs.
  record Poll(ActivateJobs command, JobActivation.Receiver receiver) {}

  public WorkerRig() {
    this(false, List.of());
  }

  public WorkerRig(boolean isMultiTenant, List<String> disabledTypes) {
    this(isMultiTenant, disabledTypes, "127.0.0.1");
  }

  public WorkerRig(boolean isMultiTenant, List<String> disabledTypes, String allowedHost) {
    this(isMultiTenant, disabledTypes, allowedHost, Set.of(), "http://127.0.0.1:1");
  }

  /// With one optional connector, and with a mock in the place of every service.
  public WorkerRig(OptionalConnector connector, String serviceUrl) {
    this(false, List.of(), "127.0.0.1", Set.of(connector), serviceUrl);
  }

  public WorkerRig(
      boolean isMultiTenant,
      List<String> disabledTypes,
      String allowedHost,
      Set<OptionalConnector> enabled,
      String serviceUrl) {
    var urls =
        new ServiceUrls(serviceUrl, serviceUrl, serviceUrl, serviceUrl, serviceUrl, serviceUrl);
    var http =
        new HttpSettings(
            List.of(AllowedHost.parse(allowedHost)),
            MAX_BODY_BYTES,
            Duration.ofMinutes(5),
            null,
            null,
            List.of());
    var webhooks = new WebhookSettings(1, 1, Duration.ZERO);
    var cluster = new Cluster(new Brokers(), access(isMultiTenant));
    InstantSource time = () -> Instant.ofEpochMilli(nowMs.get());
    var client = new GuardedHttp(http, new MemberPorts(Set::of, 0, List::of), Resolver.SYSTEM);
    List<String> tenants = List.of(IDENTITY_TENANT);
    var identities =
        new IdentitySettings(
            new Grant(IdentitySettings.AWS_KEYS, tenants, List.of(serviceUrl)),
            new Grant(IdentitySettings.AZURE_KEYS, tenants, List.of(serviceUrl)),
            "api://models/.default");
    core =
        new ConnectorCore(
            new ConnectorSettings(
                disabledTypes,
                MAX_CALLS,
                MAX_MESSAGE_BYTES,
                http,
                webhooks,
                enabled,
                urls,
                identities),
            cluster,
            new JsonFeel(probe, time),
            client,
            new Documents(store, cluster),
            secrets);
    worker =
        new ConnectorWorker(
            OutboundConnectors.of(
                core, PodIdentities.of(identities, environment, client, time), time),
            core,
            (command, _, _, receiver) -> {
              polls(command.type()).add(new Poll(command, receiver));
              return () -> {};
            },
            () -> new Topology(List.of(), 1, 2, 1),
            new ManualScheduler(),
            new Counts(),
            new SpanSink() {
              @Override
              public Sampling sampling() {
                return Sampling.of(true, 1);
              }

              @Override
              public void accept(CallSpan span) {
                spans.add(span);
              }
            },
            () -> ProviderPauses.NONE,
            new CurrentTicker());
    worker.start();
  }

  private static Access access(boolean isMultiTenant) {
    return new Access() {
      @Override
      public boolean isOpen() {
        return !isMultiTenant;
      }

      @Override
      public void identify(String authorization, Listener listener) {
        throw new UnsupportedOperationException();
      }

      @Override
      public TenantScope tenants(Caller caller) {
        return new TenantScope(isMultiTenant, caller.tenants());
      }
    };
  }

  private Reply reply(PartitionRequest request) {
    sent.add(request);
    Reply reply = replies.apply(request);
    if (reply != null) return reply;
    if (request instanceof ReadDefinition(_, long key))
      return new Reply.Answered(new DefinitionRead(models.get(key).getBytes(UTF_8)));
    if (request instanceof JobCommand end && !(end instanceof JobCommand.UpdateJobTimeout))
      outcomes.add(end);
    return new Reply.Answered(new Answer.Done(7));
  }

  FailureRule rule(ActivatedJob job, CallProgress progress) {
    return new FailureRule(
        job, rules, progress, new Refusals(() -> ProviderPauses.NONE), ticker, new Counts());
  }

  ConnectorCore core() {
    return core;
  }

  BlockingQueue<Poll> polls(String type) {
    return polls.computeIfAbsent(type, _ -> new LinkedBlockingQueue<>());
  }

  /// JSON in which single quotes stand for double ones.
  public static ObjectNode json(String text) {
    return (ObjectNode) Trees.parse(text.replace('\'', '"').getBytes(UTF_8));
  }

  /// An input mapping.
  public static String mapping(String target, String source) {
    String escaped = source.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    return "<z:input target=\"%s\" source=\"%s\"/>".formatted(target, escaped);
  }

  /// A job of the default tenant whose model spells its input out.
  public ActivatedJob job(String type, ObjectNode input, ObjectNode headers) {
    return job(type, Tenants.DEFAULT, mappings(input), input, headers);
  }

  public static String mappings(ObjectNode input) {
    var mappings = new StringBuilder();
    input
        .properties()
        .forEach(field -> mappings.append(mapping(field.getKey(), "=" + field.getValue())));
    return mappings.toString();
  }

  /// A job with three retries.
  public ActivatedJob job(
      String type, String tenantId, String mappings, ObjectNode variables, ObjectNode headers) {
    long key = keys.incrementAndGet();
    models.put(
        key,
        """
        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
            xmlns:z="http://camunda.org/schema/zeebe/1.0"><process id="p"><serviceTask id="t">
          <extensionElements><z:ioMapping>%s</z:ioMapping></extensionElements>
        </serviceTask></process></definitions>"""
            .formatted(mappings));
    return new ActivatedJob(
        key,
        type,
        1,
        "p",
        1,
        key,
        "t",
        2,
        Trees.variables(headers),
        Cluster.NAME,
        3,
        0,
        Trees.variables(variables),
        tenantId,
        JobKind.BPMN_ELEMENT,
        List.of(),
        null);
  }

  /// Hands jobs of one type to the worker as soon as it asks.
  public void offer(ActivatedJob... jobs) {
    Poll poll = take(polls(jobs[0].type()));
    boolean sendsRules =
        rules != null && poll.command().fetchVariables().contains(ActivatedJob.FETCH_RULES);
    poll.receiver()
        .onJobs(
            Stream.of(jobs)
                .map(job -> sendsRules ? job.withRules(rules, typeHasRetryPolicy) : job)
                .toList());
    poll.receiver().onDone();
  }

  /// Waits for the next command that ends a job.
  public JobCommand outcome() {
    return take(outcomes);
  }

  public JobCommand run(ActivatedJob job) {
    offer(job);
    return outcome();
  }

  /// Runs a job of the REST connector.
  public JobCommand rest(ObjectNode input, String headers) {
    return run(job(ConnectorSettings.REST, input, json(headers)));
  }

  static <T> T take(BlockingQueue<T> queue) {
    try {
      T next = queue.poll(1, TimeUnit.MINUTES);
      assertNotNull(next, "Expected the worker to go on");
      return next;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /// The reference of a new text file.
  public JsonNode document(String content, String tenantId) {
    return core.documents()
        .keep(
            new ByteArrayInputStream(content.getBytes(UTF_8)), "text/plain", "note.txt", tenantId);
  }

  public String content(JsonNode reference) {
    return new String(store.content(reference.path("documentId").asText()), UTF_8);
  }

  /// Runs all that is scheduled.
  void passTime() {
    for (Runnable task : List.copyOf(scheduled)) if (scheduled.remove(task)) task.run();
  }

  @Override
  public void close() {
    worker.stop(Duration.ZERO);
    core.http().close();
  }

  private final class Brokers implements CommandGateway {
    @Override
    public void send(
        PartitionRequest request, long timeoutMs, long patienceMs, Reply.Listener listener) {
      listener.onReply(reply(request));
    }
  }

  private final class ManualScheduler implements Scheduler {
    @Override
    public Cancellable schedule(long delayMs, Runnable task) {
      scheduled.add(task);
      return () -> scheduled.remove(task);
    }

    @Override
    public void runBlocking(String name, Runnable task) {
      throw new UnsupportedOperationException();
    }
  }

  private final class CurrentTicker implements Ticker {
    @Override
    public long nowMs() {
      return ticker.nowMs();
    }

    @Override
    public void sleep(long ms) {
      ticker.sleep(ms);
    }
  }

  private final class Counts implements ConnectorMetrics {
    @Override
    public void jobBegan(String type) {}

    @Override
    public void jobWaits(String type, boolean isWaiting) {}

    @Override
    public void jobEnded(String type, Outcome outcome, long nanos) {
      counted.add(outcome);
    }
  }
}
