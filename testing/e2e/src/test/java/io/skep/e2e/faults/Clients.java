package io.skep.e2e.faults;

import static io.skep.e2e.faults.Call.Api.GRPC;
import static io.skep.e2e.faults.Call.Api.REST;

import io.skep.e2e.faults.Call.Api;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// The applications and workers of a run. They use every gateway, also one that is cut off from the
/// other brokers, and record each call.
final class Clients implements AutoCloseable {
  private static final String STREAMED = "streamed";
  private static final String POLLED = "polled";
  private static final int ORDER_CLIENTS_PER_GATEWAY = 2;

  /// One job in this many is held until its timeout, so that each fault finds jobs with workers.
  private static final int HELD_JOBS = 10;

  private static final int LONGEST_PAUSE_MS = 600;

  private final ZonedCluster cluster;
  private final CallHistory history;
  private final Random random;
  private final List<GrpcClient> grpc = new ArrayList<>();
  private final List<RestClient> rest = new ArrayList<>();
  private final List<Thread> orderClients = new ArrayList<>();
  private final AtomicLong ids = new AtomicLong();
  private volatile boolean placesOrders = true;
  private volatile boolean isOpen = true;

  /// Starts the clients.
  ///
  /// @param registers the keys of the instances with the registers
  Clients(ZonedCluster cluster, List<Long> registers, CallHistory history, long seed) {
    random = new Random(seed);
    this.cluster = cluster;
    this.history = history;
    for (SkepProcess broker : cluster.brokers()) {
      grpc.add(new GrpcClient(broker.host(), broker.ports.gateway()));
      rest.add(new RestClient(broker.host(), broker.ports.rest()));
    }
    for (int gateway : ZonedCluster.ALL) start(gateway, registers);
  }

  private void start(int gateway, List<Long> registers) {
    for (long key : registers) {
      // Other clients may overwrite a lost write to the shared variable before anything reads it.
      var variables = List.of("shared", "own" + gateway);
      repeat(() -> send(gateway, anyApi(), new Request.Write(key, variables, nextId("v"))));
      repeat(() -> send(gateway, REST, new Request.Read(key)));
    }
    for (int i = 0; i < ORDER_CLIENTS_PER_GATEWAY; i++)
      orderClients.add(repeat(() -> placesOrders, () -> placeOrder(gateway)));
    repeat(() -> grpc.get(gateway).stream(STREAMED, job -> pushed(gateway, job)));
    // A stream gets no jobs that were created before it, so its worker polls too.
    repeat(() -> poll(gateway, GRPC, STREAMED));
    repeat(() -> poll(gateway, anyApi(), POLLED));
  }

  private void repeat(Runnable step) {
    var _ = repeat(() -> true, step);
  }

  private Thread repeat(BooleanSupplier isWanted, Runnable step) {
    return Thread.startVirtualThread(
        () -> {
          // Not polling: it generates load until it is stopped.
          while (isOpen && isWanted.getAsBoolean()) {
            step.run();
            // A starting JVM needs the processor.
            int factor = SkepProcess.isAnyStarting() ? 15 : 1;
            SkepProcess.pause(factor * random.nextLong(LONGEST_PAUSE_MS));
          }
        });
  }

  private void placeOrder(int gateway) {
    String order = nextId("order-");
    // Messages that come before the instance are buffered.
    int early = random.nextInt(Workload.RECEIVED.size() + 1);
    for (int i = 0; i < early; i++) publish(gateway, order);
    create(gateway, order);
    for (int i = early; i < Workload.RECEIVED.size(); i++) publish(gateway, order);
  }

  private void create(int gateway, String order) {
    var create =
        new Request.Create(order, random.nextBoolean() ? STREAMED : POLLED, random.nextBoolean());
    Reply reply = send(gateway, anyApi(), create);
    while (isOpen
        && (reply instanceof Reply.Refused
            || (reply instanceof Reply.Unknown && create.isIdempotent()))) reply = retry(create);
    if (reply instanceof Reply.Created(long key))
      Thread.startVirtualThread(() -> send(anyGateway(), REST, new Request.Lookup(key)));
  }

  /// Publishes new messages until one is acknowledged.
  private void publish(int gateway, String order) {
    Reply reply = send(gateway, anyApi(), new Request.Publish(order, nextId("m")));
    while (isOpen && !(reply instanceof Reply.Acknowledged))
      reply = retry(new Request.Publish(order, nextId("m")));
  }

  private Reply retry(Request request) {
    SkepProcess.pause(100);
    return send(anyGateway(), anyApi(), request);
  }

  private void poll(int gateway, Api api, String jobType) {
    if (send(gateway, api, new Request.Poll(jobType)) instanceof Reply.Jobs(var jobs))
      jobs.forEach(job -> work(gateway, job));
  }

  private void pushed(int gateway, Reply.Job job) {
    history.record(gateway, GRPC, new Request.Push(STREAMED), () -> new Reply.Jobs(List.of(job)));
    work(gateway, job);
  }

  private void work(int gateway, Reply.Job job) {
    Thread.startVirtualThread(
        () -> {
          // The completion then races with that of the next worker.
          if (placesOrders && random.nextInt(HELD_JOBS) == 0)
            SkepProcess.pause(JobModel.TIMEOUT.toMillis() + random.nextLong(200));
          send(gateway, anyApi(), new Request.Complete(job.order(), job.key(), nextId("t")));
        });
  }

  private Reply send(int gateway, Api api, Request request) {
    return history.record(
        gateway,
        api,
        request,
        () -> api == GRPC ? grpc.get(gateway).send(request) : rest.get(gateway).send(request));
  }

  private int anyGateway() {
    List<Integer> gateways = cluster.reachable();
    return gateways.get(random.nextInt(gateways.size()));
  }

  private Api anyApi() {
    return random.nextBoolean() ? GRPC : REST;
  }

  private String nextId(String prefix) {
    return prefix + ids.incrementAndGet();
  }

  /// Places no more orders, lets the workers finish, and returns the stored orders.
  List<StoredOrder> finishOrders() {
    placesOrders = false;
    Await.within(ZonedCluster.PATIENCE)
        .until("the last orders", () -> orderClients.stream().noneMatch(Thread::isAlive));
    return new StoredOrders(rest.get(anyGateway())).awaitAll();
  }

  @Override
  public void close() {
    isOpen = false;
    grpc.forEach(GrpcClient::close);
  }
}
