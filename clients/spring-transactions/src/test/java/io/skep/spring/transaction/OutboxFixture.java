package io.skep.spring.transaction;

import io.skep.harness.Await;
import io.skep.spring.FakeGateway;
import io.skep.spring.TestDatabase;
import io.skep.spring.client.ClientSettings;
import io.skep.spring.client.InstanceIds;
import io.skep.spring.client.SkepClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// A database, a fake gateway, and replicas of an outbox whose clock a test can move.
abstract class OutboxFixture {
  static final Await AWAIT = Await.within(Duration.ofMinutes(1));
  static final String KEY = "2251799813685251";

  final FakeGateway gateway = new FakeGateway();
  final DataSource database = TestDatabase.create();
  final JdbcTemplate jdbc = new JdbcTemplate(database);
  final JdbcTransactionManager transactions = new JdbcTransactionManager(database);
  final TransactionTemplate transaction = new TransactionTemplate(transactions);
  final List<RejectedCommand> events = new CopyOnWriteArrayList<>();
  volatile Duration ahead = Duration.ZERO;
  final Clock clock = ((InstantSource) () -> Instant.now().plus(ahead)).withZone(ZoneOffset.UTC);
  private final List<Outbox> replicas = new ArrayList<>();

  /// Sends nothing until it is started.
  final Outbox outbox = replica(Duration.ofHours(1));

  final Outbox replica(Duration messageWait) {
    var client = new SkepClient(ClientSettings.of(gateway.address()));
    var settings =
        new OutboxSettings(
            true,
            true,
            4,
            Duration.ofMillis(20),
            messageWait,
            Duration.ofHours(23),
            Duration.ofDays(7));
    var replica =
        new Outbox(client, new InstanceIds(client), database, settings, clock, events::add);
    replicas.add(replica);
    return replica;
  }

  @AfterEach
  void close() {
    replicas.forEach(Outbox::stop);
    gateway.close();
  }

  String commit(Command command) {
    return transaction.execute(_ -> outbox.send(command)).id();
  }

  void awaitIdle() {
    AWAIT.until("an empty outbox", () -> outbox.pendingCount() == 0);
  }

  static Command numbered(String businessId, int number) {
    return Command.publish("m", businessId, Map.of("n", number));
  }

  /// Returns the numbers of the commands that have had an effect.
  List<Integer> executedNumbers() {
    return gateway.executed.stream().map(each -> each.json().at("/variables/n").asInt()).toList();
  }

  void addOrder(String name) {
    jdbc.update("insert into orders values (?)", name);
  }

  int count(String table) {
    return jdbc.queryForObject("select count(*) from " + table, Integer.class);
  }
}
