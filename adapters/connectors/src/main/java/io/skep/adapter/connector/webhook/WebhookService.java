package io.skep.adapter.connector.webhook;

import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.adapter.connector.setting.WebhookSettings;
import io.skep.adapter.connector.webhook.CatalogCopy.Current;
import io.skep.adapter.connector.webhook.Delivery.Offer;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.limit.Footprint;
import io.skep.domain.limit.JsonLimits;
import io.skep.domain.limit.LimitExceededException;
import io.skep.domain.requirement.RequirementStatus;
import io.skep.http.Admission;
import io.skep.http.BodyLimit;
import io.skep.http.Client;
import io.skep.http.Endpoint;
import io.skep.http.Problem;
import io.skep.http.RequestHead;
import io.skep.http.Response;
import io.skep.http.Service;
import io.skep.policy.heap.CommandRoom;
import io.skep.port.in.rate.RateLimitException;
import io.skep.port.out.Clock;
import io.skep.port.out.WebhookMetrics;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves `/inbound/CONTEXT`. A request for an unknown context gets no thread, and its body is not
/// kept.
final class WebhookService implements Service {
  private static final Logger LOG = LoggerFactory.getLogger(WebhookService.class);

  /// What a request takes beside its body: its thread, its head and their tree.
  private static final int REQUEST_BYTES = 8 << 10;

  private final ConnectorCore core;
  private final WebhookSettings settings;
  private final Registry registry;
  private final Supplier<RequirementStatus> guards;
  private final Tokens tokens;
  private final WebhookMetrics metrics;
  private final Clock clock;
  private final Executor workers;
  private final BodyLimit bodyLimit;

  /// Not the gateway's own room: a request holds this one while its command asks for that.
  private final CommandRoom room = new CommandRoom(Runtime.getRuntime().maxMemory() / 2);

  WebhookService(
      ConnectorCore core,
      Registry registry,
      Supplier<RequirementStatus> guards,
      Tokens tokens,
      WebhookMetrics metrics,
      Clock clock,
      Executor workers) {
    this.core = core;
    this.settings = core.settings().webhooks();
    this.registry = registry;
    this.guards = guards;
    this.tokens = tokens;
    this.metrics = metrics;
    this.clock = clock;
    this.workers = workers;
    bodyLimit = new BodyLimit(settings.maxBodyBytes(), WebhookSettings.MAX_BODY_KEY, 413);
  }

  @Override
  public void admit(RequestHead head, Admission admission) {
    var visit = new Visit(head, admission);
    List<String> segments = head.target().segments();
    if (segments.size() != 2 || !WebhookReader.isContext(segments.get(1))) {
      visit.refuse(notFound());
      return;
    }
    if (!guards.get().isAccepted()) {
      visit.refuse(Replies.notAccepted());
      return;
    }
    String name = segments.get(1);
    CatalogCopy copy = registry.copy();
    var _ =
        copy.current(copy.last().context(name) != null)
            .whenComplete(
                (current, failure) -> {
                  if (failure == null) visit.lookUp(name, current);
                  else visit.refuse(failure);
                });
  }

  private static Problem notFound() {
    return Problem.notFound("Expected a webhook that listens at this address, but none does");
  }

  /// One request, from its head to its answer.
  private final class Visit implements Endpoint {
    private final RequestHead head;
    private final Admission admission;
    private final long startNanos = clock.nanoTime();
    private final List<Offer> offers = new ArrayList<>();
    private @Nullable Context context;

    Visit(RequestHead head, Admission admission) {
      this.head = head;
      this.admission = admission;
    }

    void lookUp(String name, Current current) {
      Context found = current.catalog().context(name);
      context = found;
      if (found == null) refuse(notFound());
      else if (!found.requests().tryTake(clock.nanoTime())) refuse(tooFast());
      else workers.execute(() -> admitTo(name, current));
    }

    private Problem tooFast() {
      String detail =
          "Expected at most %d requests a second (%s), but there are more: try again later"
              .formatted(settings.maxRate(), WebhookSettings.MAX_RATE_KEY);
      return Problem.of(429, detail).with("retry-after", "1");
    }

    private void admitTo(String name, Current current) {
      try {
        offer(registry.listeners(name, current));
        admission.accept(this);
      } catch (RuntimeException e) {
        refuse(e);
      }
    }

    private void offer(List<Listener> listeners) {
      if (listeners.isEmpty()) throw notFound();
      var allowed = new TreeSet<String>();
      for (int i = 0; i < listeners.size(); i++) {
        List<Webhook> all = webhooksOf(listeners.get(i), i == 0);
        all.forEach(webhook -> allowed.addAll(webhook.methods()));
        List<Webhook> taking =
            all.stream().filter(webhook -> webhook.methods().contains(head.method())).toList();
        if (!taking.isEmpty()) offers.add(new Offer(listeners.get(i).version(), taking));
      }
      if (!offers.isEmpty()) return;
      String methods = String.join(", ", allowed);
      throw Problem.of(
              405, "Expected the method %s, but it is %s".formatted(methods, head.method()))
          .with("allow", methods);
    }

    /// A broken older version must not block the version that fixes it.
    private List<Webhook> webhooksOf(Listener listener, boolean isNewest) {
      try {
        return listener.webhooks();
      } catch (Unusable e) {
        if (isNewest) throw e;
        return List.of();
      }
    }

    @Override
    public BodyLimit bodyLimit() {
      return bodyLimit;
    }

    @Override
    public void refused(Problem problem) {
      count(problem.status());
    }

    @Override
    public void handle(byte[] body, @Nullable InputStream stream, Client client) {
      workers.execute(
          () -> {
            try {
              Response response = inRoom(body);
              count(response.status());
              client.answer(response);
            } catch (RuntimeException e) {
              client.fail(counted(e));
            }
          });
    }

    private Response inRoom(byte[] body) {
      String type = head.header("content-type");
      boolean isParts = type != null && type.regionMatches(true, 0, "multipart/form-data", 0, 19);
      long bytes =
          REQUEST_BYTES + Footprint.ofSearch(body.length, isParts ? 0 : JsonLimits.values(body));
      String refusal = room.take(bytes);
      if (refusal != null) throw Problem.of(503, refusal);
      try {
        var request = new WebhookRequest(head, body);
        String tenantId = offers.getFirst().version().tenantId();
        var formulas = new Formulas(core.feel(), core.secrets(), tenantId);
        var sender = new SenderCheck(request, formulas, tokens, clock);
        return new Delivery(core, request, formulas, sender, this::complain)
            .run(offers, registry.copy().last().candidateFor(offers.getFirst().version()));
      } finally {
        room.giveBack(bytes);
      }
    }

    void refuse(Throwable failure) {
      admission.refuse(counted(failure));
    }

    private Problem counted(Throwable failure) {
      Problem problem = problemOf(failure);
      count(problem.status());
      return problem;
    }

    private Problem problemOf(Throwable failure) {
      if (failure instanceof Problem problem) return problem;
      if (failure instanceof LimitExceededException) return Problem.invalid(failure.getMessage());
      if (failure instanceof RateLimitException)
        return Problem.of(429, String.valueOf(failure.getMessage())).with("retry-after", "1");
      if (failure instanceof Unusable unusable) {
        complain(String.valueOf(unusable.getMessage()));
        return unusable.problem();
      }
      LOG.error("Could not answer a request to a webhook", failure);
      return Problem.of(500, "Expected to handle the request, but that has failed");
    }

    private void complain(String message) {
      Context known = context;
      if (known == null || !known.complaints().tryTake(clock.nanoTime())) return;
      InboundVersion holder = known.holder();
      LOG.warn("A webhook of process '{}' does not work. {}", holder.bpmnProcessId(), message);
    }

    private void count(int status) {
      String process = context == null ? "" : context.holder().bpmnProcessId();
      metrics.answered(process, status, clock.nanoTime() - startNanos);
    }
  }
}
