package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.deployment.InboundTable.Listing;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ConnectorElement.Property;
import io.skep.domain.engine.process.element.model.ConnectorElement.Trigger;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Since when a process has named the context of a webhook.
class InboundClaimsTest {
  private final EngineFixture engine = new EngineFixture();

  @Test
  void shouldKeepTheAgeOfAClaimAfterDeletionOfItsFirstVersionAndARestart() {
    // given
    long first = deploy("shop", "orders");
    long rival = deploy("rival", "orders");
    deploy("shop", "orders");

    // when
    delete(first);
    Listing before = listing();
    engine.restart();

    // then
    assertEquals(List.of(rival, first), ages());
    assertEquals(before, listing());
  }

  @Test
  void shouldForgetAClaimWithTheLastVersionThatNamesIt() {
    // given
    long first = deploy("shop", "orders");
    long second = deploy("shop", "orders");
    deploy("shop");

    // when
    delete(first);
    delete(second);
    long again = deploy("shop", "orders");

    // then
    assertEquals(List.of(again), ages());
    assertEquals(
        new EngineFixture().state().processes().inbound().stored().length,
        engine.state().processes().inbound().stored().length);
  }

  @Test
  void shouldKeepNothingThatTheStateOfAnOlderLogicVersionCannotStore() {
    // given
    engine.follow(6);
    long first = deploy("shop", "orders");
    long second = deploy("shop", "orders");

    // when
    delete(first);

    // then
    assertEquals(List.of(second), ages());
  }

  @Test
  void shouldChangeTheListingIfTheLatestVersionHasNoWebhooks() {
    // given
    deploy("shop", "orders");
    long fingerprint = listing().fingerprint();

    // when
    deploy("other");
    long unrelated = listing().fingerprint();
    long plain = deploy("shop");
    Listing replaced = listing();
    delete(plain);

    // then
    assertEquals(fingerprint, unrelated);
    assertNotEquals(fingerprint, replaced.fingerprint());
    assertEquals(
        List.of(false), replaced.versions().stream().map(InboundVersion::isLatest).toList());
    assertEquals(fingerprint, listing().fingerprint());
  }

  @Test
  void shouldListTheRulesOfEachVersionAlsoAfterARestart() {
    // given
    engine.follow(16);
    deploy("former", "a");
    engine.follow(Engine.LOGIC_VERSION);
    deploy("current", "b");
    Listing before = listing();

    // when
    engine.restart();
    Listing raised = engine.state().processes().inbound().listing(ModelRules.RELEASE_0_5);

    // then
    assertEquals(List.of(ModelRules.RELEASE_0_4, ModelRules.CURRENT), rulesIn(before));
    assertEquals(before, listing());
    assertEquals(List.of(ModelRules.RELEASE_0_5, ModelRules.CURRENT), rulesIn(raised));
    assertNotEquals(listing().fingerprint(), raised.fingerprint());
  }

  private static List<ModelRules> rulesIn(Listing listing) {
    return listing.versions().stream().map(each -> each.elements().getFirst().rules()).toList();
  }

  private Listing listing() {
    return engine.state().processes().inbound().listing(ModelRules.RELEASE_0_4);
  }

  private List<Long> ages() {
    return listing().versions().stream().map(each -> each.claims().getFirst().sinceKey()).toList();
  }

  private void delete(long key) {
    assertInstanceOf(Answer.Done.class, engine.process(new DeleteResource(key)).answer());
  }

  private long deploy(String id, String... contexts) {
    ProcessModel plain = ModelBuilder.process(id).start("start").end("end").build();
    List<ConnectorElement> webhooks =
        Stream.of(contexts)
            .map(context -> List.of(new Property(ConnectorElement.CONTEXT, context)))
            .map(its -> new ConnectorElement("start", "webhook", Trigger.NONE_START, "", its))
            .toList();
    var model = new ProcessModel(id, "", plain.elements(), plain.flows(), webhooks, Map.of());
    Answer answer = engine.deploy(engine.file(id + ".bpmn", model));
    return assertInstanceOf(Answer.ResourcesDeployed.class, answer).processes().getFirst().key();
  }
}
