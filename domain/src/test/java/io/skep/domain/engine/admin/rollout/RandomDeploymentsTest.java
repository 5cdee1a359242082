package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.rollout.Shop.Use;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.DeploymentEvent;
import io.skep.domain.engine.process.deployment.ReleaseMembers;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.deployment.rollout.Release;
import io.skep.domain.engine.process.deployment.rollout.ReleaseMember;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.PromoteRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollBackRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.RollOutRelease;
import io.skep.domain.engine.process.deployment.rollout.RolloutCommand.SetStagingPolicy;
import io.skep.domain.engine.process.deployment.rollout.RolloutGuard;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Draws deployments, restarts of an application with old and new files, rollouts, promotions,
/// rollbacks, deletions and lost leaders on three partitions, which get their messages late.
///
/// - No root instance mixes releases.
/// - Nothing protected is released without an explicit command.
/// - A repeated command changes nothing.
class RandomDeploymentsTest {
  private static final List<String> IDS = List.of("order", "pay", "rules", "ask");

  @Test
  void shouldKeepReleasesWholeAndProtected() {
    var seen = new TreeSet<String>();

    Seeds.of(Integer.getInteger("seeds", 8), random -> new Run(random, seen).play(250));

    if (Long.getLong("seed") == null)
      assertEquals(
          "[IGNORED, ROLLOUT_ENDED, STAGED, STAGED_INSTEAD, chosen by order, chosen by report, replaced, stopped]",
          seen.toString());
  }

  private static final class Run {
    private final Shop shop = new Shop(3);
    private final Partitions partitions = shop.cluster.partitions;
    private final EngineFixture first = shop.cluster.first();
    private final SplittableRandom random;
    private final Set<String> seen;

    /// The editions of the application, each with a file for each of [#IDS].
    private final List<List<Resource>> editions = new ArrayList<>();

    private final List<Long> keys = new ArrayList<>();

    /// The contents that a command or a policy has staged or rolled back, and that no command has
    /// released since.
    private final Set<String> banned = new HashSet<>();

    /// The deployments that a command has rolled out, or that have been the default.
    private final Set<Long> offered = new HashSet<>();

    /// The files that the last promotion has replaced; `null` once the defaults have changed again.
    private List<Resource> replaced;

    /// The uses of each root instance since what `latest` means to it has last changed.
    private final Map<Long, List<Use>> recent = new HashMap<>();

    private final Map<Long, Object> meanings = new HashMap<>();

    /// The first use of each root instance, which is that of its own process.
    private final Map<Long, Use> roots = new HashMap<>();

    /// The releases that were being rolled out at the time of a use.
    private final IdentityHashMap<Use, List<Long>> wasRunning = new IdentityHashMap<>();

    Run(SplittableRandom random, Set<String> seen) {
      this.random = random;
      this.seen = seen;
      editions.add(shop.files());
      keys.add(shop.deploy(editions.getFirst()).deploymentKey());
    }

    void play(int steps) {
      for (int step = 0; step < steps; step++) {
        int id = 1 + random.nextInt(3);
        switch (random.nextInt(20)) {
          case 0, 1, 2 -> deploy();
          case 3, 4, 5, 6 -> command();
          case 7 -> partitions.changeLeader(id);
          case 8, 9, 10 -> partitions.deliver(1, 2 + random.nextInt(2), 1 + random.nextInt(6));
          case 11 -> partitions.deliver(2 + random.nextInt(2), 1, 1 + random.nextInt(6));
          case 12, 13, 14 -> shop.work(id);
          default -> start(id);
        }
        for (int index = 0; index < IDS.size(); index++) {
          Resource file = defaults().get(index);
          assertFalse(banned.contains(content(file)), () -> file.name() + " was released");
          offered.add(defaultOf(index, first.state()));
        }
        checkUses(id);
        if (Rollouts.of(first.state()).releases().stream().anyMatch(Release::isStopped))
          seen.add("stopped");
      }
      partitions.settle();
      for (int id = 2; id <= 3; id++)
        assertEquals(stateOf(first.state()), stateOf(partitions.get(id).state()));
    }

    private void start(int partitionId) {
      String process = random.nextBoolean() ? "order" : "report";
      // Without variables, the decision fails, which the guard counts.
      if (random.nextInt(8) == 0) partitions.get(partitionId).create(process);
      else shop.start(partitionId, process, random.nextBoolean() ? "" : "id" + random.nextInt(9));
    }

    private void deploy() {
      int choice = random.nextInt(10);
      if (choice == 0 && replaced != null) {
        Object before = stateOf(first.state());
        repeated(Shop.plain(replaced));
        assertEquals(before, stateOf(first.state()));
        seen.add("replaced");
      } else if (choice < 4) {
        send(Shop.plain(editions.get(Math.max(0, editions.size() - 1 - random.nextInt(3)))));
      } else {
        var files = new ArrayList<>(random.nextBoolean() ? defaults() : editions.getLast());
        List<Resource> changed = shop.files();
        int index = random.nextInt(4);
        for (int i = 0; i < 4; i++)
          if (i == index || random.nextInt(3) == 0) files.set(i, changed.get(i));
        editions.add(files);
        var command = Shop.plain(random.nextInt(4) == 0 ? List.of(files.get(index)) : files);
        send(choice < 8 ? command.asRelease() : command);
      }
    }

    private void send(DeployResources command) {
      Rollouts before = Rollouts.of(first.state());
      boolean hasPolicy =
          !before.policies().isEmpty()
              && command.resources().stream().anyMatch(file -> file.name().equals("order.bpmn"));
      if (command.isRelease() || hasPolicy) ban(command.resources());
      List<Resource> former = defaults();
      Answer.ResourcesDeployed answer = answerOf(first.process(command));
      Object once = stateOf(first.state());
      first.process(command);
      assertEquals(once, stateOf(first.state()), "a repeated deployment");
      if (!contents(former).equals(contents(defaults()))) replaced = null;

      keys.add(answer.deploymentKey());
      for (ReleaseNotice notice : answer.notices()) {
        seen.add(notice.kind().name());
        keys.add(notice.deploymentKey());
      }
    }

    /// The answer that waits for the other partitions.
    private static Answer.ResourcesDeployed answerOf(EngineFixture.Step step) {
      for (Event event : step.events())
        if (event instanceof DeploymentEvent.DistributionStarted started)
          return (Answer.ResourcesDeployed) started.answer();
      throw new AssertionError(step.answer());
    }

    private void command() {
      long key = keys.get(Math.max(0, keys.size() - 1 - random.nextInt(4)));
      List<Resource> former = defaults();
      List<Long> formerKeys = defaultKeys(first.state());
      int choice = random.nextInt(14);
      if (choice < 7) {
        var guard = random.nextBoolean() ? new RolloutGuard(0, 1) : null;
        int share = random.nextInt(1, 5) * Rollout.ALL / 4;
        if (repeated(new RollOutRelease(key, share, "", true, guard, false))) offered.add(key);
        // The guard seldom stops for failures that both versions have, so one comes at once.
        if (guard != null && random.nextBoolean()) first.create("report");
        assertEquals(formerKeys, defaultKeys(first.state()));
        return;
      }
      if (choice < 9) repeated(new PromoteRelease(key));
      else if (choice < 11) repeated(new RollBackRelease(key));
      else if (choice < 12) repeated(new SetStagingPolicy(TENANT, "order", random.nextBoolean()));
      else delete(key);
      if (formerKeys.equals(defaultKeys(first.state()))) return;
      contents(defaults()).forEach(banned::remove);
      replaced = choice < 9 ? former : null;
      if (choice == 9 || choice == 10) ban(former);
    }

    private void delete(long deploymentKey) {
      List<ReleaseMember> members = ReleaseMembers.of(deploymentKey, first.state());
      if (members.isEmpty()) return;
      ReleaseMember member = members.get(random.nextInt(members.size()));
      // Without a released version, nothing would start.
      if (member.otherKey() == 0) return;
      Resource file =
          member.isProcess()
              ? first.state().processes().get(member.key()).deployed().resource()
              : first.state().resources().get(member.key()).resource();
      banned.remove(content(file));
      replaced = null;
      repeated(new DeleteResource(member.key()));
    }

    /// Returns whether it was accepted.
    private boolean repeated(Command command) {
      boolean isAccepted = !(first.process(command).answer() instanceof Rejection);
      Object once = stateOf(first.state());
      first.process(command);
      assertEquals(once, stateOf(first.state()), () -> "a repeated " + command);
      return isAccepted;
    }

    private void ban(List<Resource> files) {
      List<String> released = contents(defaults());
      for (String each : contents(files)) if (!released.contains(each)) banned.add(each);
    }

    /// A use of a withheld version binds the root instance to that release. Only a change of the
    /// default versions, or a rollout that begins later, lets it use another one.
    private void checkUses(int partitionId) {
      State state = partitions.get(partitionId).state();
      Rollouts rollouts = Rollouts.of(state);
      for (Use use : shop.uses) {
        roots.putIfAbsent(use.rootKey(), use);
        if (use.id().equals("report")) continue;
        Use root = roots.get(use.rootKey());
        List<Use> earlier = recent.computeIfAbsent(use.rootKey(), _ -> new ArrayList<>());
        if (!defaultKeys(state).equals(meanings.put(use.rootKey(), defaultKeys(state))))
          earlier.clear();
        long own = use.deploymentKey();
        // A rolled-back member that has no other version stays the default for everyone.
        boolean isChosen =
            rollouts.withholdsPartOf(own) && own != defaultOf(IDS.indexOf(use.id()), state);
        if (isChosen) {
          assertTrue(offered.contains(own), () -> use + " was never rolled out");
          assertTrue(
              root.deploymentKey() == own || !has(own, root.id(), state),
              () -> use + " under " + root);
          seen.add("chosen by " + root.id());
        }
        for (Use other : earlier) {
          long theirs = other.deploymentKey();
          boolean leaves =
              rollouts.withholdsPartOf(theirs)
                  && theirs != defaultOf(IDS.indexOf(other.id()), state)
                  && theirs > own
                  && has(theirs, use.id(), state);
          assertFalse(leaves, () -> use + " after " + other);
          boolean joins = own > theirs && isChosen && has(own, other.id(), state);
          assertFalse(joins && wasRunning.get(other).contains(own), () -> use + " after " + other);
        }
        earlier.add(use);
        wasRunning.put(use, rollouts.running().stream().map(Rollout::deploymentKey).toList());
      }
      shop.uses.clear();
    }

    private static boolean has(long deploymentKey, String id, State state) {
      return ReleaseMembers.of(deploymentKey, state).stream()
          .anyMatch(each -> each.id().equals(id));
    }

    private List<Resource> defaults() {
      State state = first.state();
      return List.of(
          state.processes().latest("order", TENANT).deployed().resource(),
          state.processes().latest("pay", TENANT).deployed().resource(),
          resourceOf(2, state).resource(),
          resourceOf(3, state).resource());
    }

    private static DeployedResource resourceOf(int index, State state) {
      ResourceKind kind = index == 2 ? ResourceKind.DECISION_REQUIREMENTS : ResourceKind.FORM;
      return state.resources().latest(kind, IDS.get(index), TENANT);
    }

    private static long defaultOf(int index, State state) {
      return index < 2
          ? state.processes().latest(IDS.get(index), TENANT).deploymentKey()
          : resourceOf(index, state).deploymentKey();
    }

    private static List<Long> defaultKeys(State state) {
      return IntStream.range(0, IDS.size()).mapToObj(index -> defaultOf(index, state)).toList();
    }

    private static Object stateOf(State state) {
      return List.of(
          Rollouts.of(state),
          defaultKeys(state),
          state.processes().size(),
          state.resources().size());
    }

    private static String content(Resource file) {
      return file.name() + Arrays.toString(file.content());
    }

    private static List<String> contents(List<Resource> files) {
      return files.stream().map(Run::content).toList();
    }
  }
}
