package io.skep.gateway.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.access.OwnerType;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.DirectoryEntry;
import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.directory.Member;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.admin.directory.DirectoryEvent;
import io.skep.domain.engine.admin.directory.DirectoryEvent.Change;
import io.skep.domain.engine.admin.directory.DirectoryFeed;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.protocol.PartitionQuery.FetchDirectoryUpdate;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.DirectoryUpdated;
import io.skep.gateway.access.DirectoryFetcher.Result;
import io.skep.port.out.Reply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Whatever happens between a gateway's requests, each copy that it gets is a version that the
/// leader had after the fetch began. The fixture also restarts the engine every few commands.
@Tag("slow")
class RandomDirectoryTest {
  /// Long IDs give a small directory many pages.
  private static final String PADDING = "-".repeat(200);

  private static final int UPDATE_BYTES = 2_000;

  @Test
  void shouldGiveGatewaysOnlyVersionsOfTheEngine() {
    Seeds.of(3, random -> new Run(random).run());
  }

  private static final class Run {
    private final SplittableRandom random;
    private final List<Command> log = new ArrayList<>();
    private final List<Runnable> inFlight = new ArrayList<>();

    /// Every version in the order in which the leader had it.
    private final List<Long> versions = new ArrayList<>(List.of(0L));

    /// The entries of each version, by the events alone.
    private final Map<Long, Set<DirectoryEntry>> expected = new HashMap<>(Map.of(0L, Set.of()));

    private final Map<Long, Directory> ofEngine = new HashMap<>(Map.of(0L, Directory.INITIAL));
    private final Map<Object, DirectoryEntry> model = new HashMap<>();
    private final DirectoryFetcher fetcher = Fetchers.of((request, _, _, to) -> send(request, to));
    private EngineFixture leader = new EngineFixture();
    private DirectoryFeed feed = new DirectoryFeed(UPDATE_BYTES);
    private Directory copy = Directory.INITIAL;
    private boolean isLossy = true;
    private int fetching;

    Run(SplittableRandom random) {
      this.random = random;
    }

    void run() {
      leader.follow(Replayed.UNPAGED_DIRECTORY.replacedInLogic() - 1);
      for (int step = 0; step < 500; step++) {
        if (step == 100) leader.follow(Engine.LOGIC_VERSION);
        int roll = random.nextInt(100);
        if (roll < 55) process(command());
        else if (roll < 65) fetch();
        else if (roll < 98) deliverOne();
        else feed = new DirectoryFeed(UPDATE_BYTES);
        if (step == 300) restore();
      }
      isLossy = false;
      while (!inFlight.isEmpty()) deliverOne();
      fetch();
      while (!inFlight.isEmpty()) deliverOne();
      assertEquals(0, fetching);
      assertEquals(latest().version(), copy.version());
    }

    private Directory latest() {
      return leader.engine().state().directory().current();
    }

    private void process(Command command) {
      log.add(command);
      Directory before = latest();
      List<Event> events = leader.process(command).events();
      events.forEach(this::applyToModel);
      Directory after = latest();
      if (after.version() == before.version()) return;
      feed.add(before, after, events);
      versions.add(after.version());
      expected.put(after.version(), Set.copyOf(model.values()));
      ofEngine.put(after.version(), after);
    }

    private void applyToModel(Event event) {
      if (event instanceof DirectoryEvent.IdentityChanged(Change change, Identity identity))
        set(List.of(identity.type(), identity.id()), identity, change != Change.DELETED);
      else if (event instanceof DirectoryEvent.AuthorizationChanged(Change change, var given))
        set(given.key(), given, change != Change.DELETED);
      else if (event instanceof DirectoryEvent.MemberAdded e) set(e.member(), e.member(), true);
      else if (event instanceof DirectoryEvent.MemberRemoved e) set(e.member(), e.member(), false);
    }

    private void set(Object id, DirectoryEntry entry, boolean exists) {
      if (exists) model.put(id, entry);
      else model.remove(id);
    }

    /// The cluster continues from an earlier state, and takes another course from there.
    private void restore() {
      List<Command> kept = List.copyOf(log.subList(0, random.nextInt(log.size() / 2)));
      long nowMs = leader.nowMs();
      leader = new EngineFixture();
      leader.setClock(nowMs + 1);
      model.clear();
      versions.add(0L);
      kept.forEach(this::process);
      feed = new DirectoryFeed(UPDATE_BYTES);
    }

    private void send(PartitionRequest request, Reply.Listener listener) {
      inFlight.add(
          () -> {
            var query = (FetchDirectoryUpdate) request;
            var update = feed.update(latest(), query.knownVersion(), query.loadedUpTo());
            Reply reply =
                isLossy && random.nextInt(10) == 0
                    ? new Reply.Refused(Reply.Reason.UNREACHABLE, "lost", -1)
                    : new Reply.Answered(new DirectoryUpdated(update));
            inFlight.add(() -> listener.onReply(reply));
          });
    }

    private void deliverOne() {
      for (int i = random.nextInt(1, 8); i > 0 && !inFlight.isEmpty(); i--)
        inFlight.remove(random.nextInt(inFlight.size())).run();
    }

    private void fetch() {
      int begun = versions.size() - 1;
      fetching++;
      fetcher.fetch(
          copy,
          0,
          () -> {},
          result -> {
            fetching--;
            if (!(result instanceof Result.Fetched(Directory fetched))) return;
            assertTrue(versions.lastIndexOf(fetched.version()) >= begun, "an outdated copy");
            check(fetched);
            copy = fetched;
          });
    }

    private void check(Directory fetched) {
      Set<DirectoryEntry> entries = expected.get(fetched.version());
      assertNotNull(entries);
      Directory engine = ofEngine.get(fetched.version());
      assertEquals(entries, new HashSet<>(fetched.content().entries()));
      assertEquals(engine.content(), fetched.content());
      assertEquals(engine.heapBytes(), fetched.heapBytes());
      String user = id(IdentityType.USER);
      var own = new ArrayList<DirectoryEntry>(fetched.membershipsOf(OwnerType.USER, user));
      own.addAll(fetched.authorizationsOf(OwnerType.USER, user));
      assertEquals(
          Set.copyOf(entries.stream().filter(entry -> isOf(entry, user)).toList()),
          Set.copyOf(own));
    }

    private static boolean isOf(DirectoryEntry entry, String user) {
      return (entry instanceof Member member && member.memberId().equals(user))
          || (entry instanceof Authorization given && given.ownerId().equals(user));
    }

    private String id(IdentityType type) {
      return type == IdentityType.USER
          ? "u" + random.nextInt(25) + PADDING
          : "g" + random.nextInt(4) + PADDING;
    }

    private Command command() {
      var user = new Identity.User(0, id(IdentityType.USER), "n" + random.nextInt(), "", "hash");
      var group = new Identity.Group(0, id(IdentityType.GROUP), "n" + random.nextInt(4), "");
      var member = new Member(IdentityType.GROUP, group.id(), OwnerType.USER, user.id());
      Identity identity = random.nextBoolean() ? user : group;
      List<Authorization> all = latest().authorizations();
      long key = all.get(all.size() - 1 - random.nextInt(5)).key();
      var given =
          new Authorization(
              key,
              OwnerType.USER,
              user.id(),
              ResourceType.MESSAGE,
              "m" + random.nextInt(3),
              null,
              List.of(PermissionType.READ));
      if (random.nextInt(300) == 0) return new PurgePartition(List.of());
      return switch (random.nextInt(20)) {
        case 0, 1, 2, 3 -> new DirectoryCommand.CreateIdentity(identity);
        case 4 -> new DirectoryCommand.UpdateIdentity(identity);
        case 5 -> new DirectoryCommand.DeleteIdentity(identity.type(), identity.id());
        case 6, 7 -> new DirectoryCommand.RemoveMember(member);
        case 8, 9 -> new DirectoryCommand.CreateAuthorization(given, true);
        case 10 -> new DirectoryCommand.UpdateAuthorization(given, true);
        case 11 -> new DirectoryCommand.DeleteAuthorization(key);
        case 12 -> new DirectoryCommand.EndSession("s" + random.nextLong(), Long.MAX_VALUE);
        case 13 -> offer();
        default -> new DirectoryCommand.AddMember(member, true);
      };
    }

    private Command offer() {
      var keys = latest().sessions().keys();
      return new DirectoryCommand.OfferSessionKey(
          "k" + random.nextLong(), "secret", keys.isEmpty() ? "" : keys.getFirst().id());
    }
  }
}
