package io.skep.bootstrap.documentation;

import io.skep.adapter.config.Catalogue;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.Role;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.process.element.limits.Runaways;
import io.skep.domain.limit.DeploymentLimits;
import io.skep.domain.limit.Limit;
import io.skep.port.in.CommandSizeLimit;
import io.skep.port.in.PartitionHeap;
import io.skep.port.in.PartitionSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/// Writes `docs/reference/limits.md`. Every figure of its table comes from where the code declares it.
final class LimitsPage {
  private static final String REFUSED = "400";
  private static final String INCIDENT = "an incident";

  private static final String HEAD =
      """
      # Limits

      <!-- Written by LimitsPageTest with -Dreference.write=true. Do not edit. -->

      A request beyond a limit changes nothing. "400" is INVALID_ARGUMENT by gRPC, and its message has the limit and
      the count:

          EXAMPLE

      A limit with a key is a [setting](configuration.md), shown with its default. The others cannot be set.

      | what | at most | beyond it | note |
      |---|---|---|---|
      """;

  private static final String FOOT =
      """

      ## Many at once

      Requests within the limits share the heap. A request counts with what is made of it: copies of its text, rows of
      variables, nodes of a tree. When there is no room, the answer is 503 or RESOURCE_EXHAUSTED, and nothing was run: send
      the request again. One large request is always admitted, and small ones have a reserve. [Sizing](resource-usage.md#queue-limits)
      has the shares.

      Each partition works on a large request of its own, and keeps the last ones for its replicas. So below
      `SKEP_MEMORY=512m` a broker with several partitions or replicas takes only smaller commands, and refuses others with 400
      and both figures. With `256m`, a command may have a text of about:

      | partitions on the broker | one replica | several replicas |
      |---|---|---|
      SIZES

      The newest version of each definition
      stays in memory, on each partition: about 2 MB for 10,000 XML elements. A large request that does not fit beside the
      state gets 503 with both figures.

      ## Limits that follow the heap

      All replicas have to agree, so these follow the heap of the partition's leader, which it writes into each log
      entry. Give all brokers the same `SKEP_MEMORY`. Evaluations of more than half a MB wait for each other on a broker
      where its heap has no room for several. From `1g` on the limits are not divided among partitions: instances that come
      near them on many partitions at once need more memory than that.

      | `SKEP_MEMORY` | partitions on the broker | MB of an evaluation's values, and of new variables without waiting | new element instances and tokens without waiting | MB of variables in one process instance |
      |---|---|---|---|---|
      HEAPS
      A variable counts with its name, its value and 64 bytes. A request that would make an instance larger than its
      limit is refused with 409 or FAILED_PRECONDITION; one that does not make it larger is always taken. A message or a
      signal that does not fit raises an incident: the message stays kept for its time to live, the signal is missed.
      A sender that waits for the correlation gets 404, as if nobody had waited.

      The limits of requests are checked before the log. What a log or a checkpoint already has is run and loaded whatever its
      size.
      """;

  private final StringBuilder text = new StringBuilder();

  private LimitsPage() {}

  static String markdown() {
    var page = new LimitsPage();
    page.requests();
    page.searches();
    page.models();
    page.instances();
    page.connectors();
    page.webhooks();
    page.storage();
    String example = Limit.VARIABLES.refusal(300_000);
    return HEAD.replace("EXAMPLE", example)
        + page.text
        + FOOT.replace("HEAPS", heaps()).replace("SIZES", commandSizes());
  }

  private static String commandSizes() {
    var rows = new StringBuilder();
    for (int partitions : new int[] {1, 3, 8})
      rows.append(
          "| %d | %s | %s |\n"
              .formatted(partitions, textSize(partitions, 1), textSize(partitions, 3)));
    return rows.toString();
  }

  /// A text takes five times its bytes.
  private static String textSize(int partitions, int replicas) {
    var settings =
        new PartitionSettings(0, replicas, partitions, replicas, 1, Duration.ofSeconds(1));
    long bytes = CommandSizeLimit.of(68L << 20, settings).bytes() / 5;
    return number(Math.min(bytes / 10_000 * 10, 4_000)) + " kB";
  }

  /// As `bin/skep` divides the memory.
  private static String heaps() {
    var rows = new StringBuilder();
    for (int memory : new int[] {256, 384, 512, 1024, 4096}) {
      long heap = (long) (memory - 160 - ((memory - 160) / 8 + 16)) << 20;
      boolean isShared = heap < PartitionHeap.UNDIVIDED_BYTES;
      for (int held : isShared ? new int[] {1, 3, 8} : new int[] {1}) {
        var limits = new HeapLimits((int) (PartitionHeap.of(heap, held) >> 20));
        rows.append(
            "| `%dm` | %s | %d | %s | %d |\n"
                .formatted(
                    memory,
                    isShared ? held : "any",
                    limits.workMegabytes(),
                    number(limits.scaled(Runaways.MAX_ELEMENTS)),
                    limits.instanceBytes() >> 20));
      }
    }
    return rows.toString();
  }

  private void requests() {
    group("requests");
    setting(
        "size of a request or an answer",
        "zeebe.broker.gateway.network.maxMessageSize",
        "400; RESOURCE_EXHAUSTED by gRPC");
    setting("size of a command", "zeebe.broker.network.maxMessageSize", "refused");
    setting("open calls, and connections of REST", "skep.gateway.maxCalls", "503");
    fixed("tags of an instance", "domain", "InstanceDetails.MAX_TAGS", REFUSED);
    fixed("characters of a business id", "domain", "Creations.MAX_BUSINESS_ID", REFUSED);
    fixed("characters of a tenant id", "ports-in", "TenantScope.MAX_LENGTH", REFUSED);
    fixed("bytes of a cluster variable", "domain", "ClusterVariables.MAX_BYTES", REFUSED);
    fixed(
        "entries of a cluster variable's metadata",
        "adapters-rest",
        "ClusterVariableRoutes.MAX_METADATA",
        REFUSED);
    fixed(
        "bytes of a secret's file",
        "adapters-secrets",
        "DirectorySecrets.MAX_BYTES",
        "an incident");
    fixed(
        "references to secrets of an element",
        "domain",
        "SecretReferences.MAX_PER_ELEMENT",
        "an incident");
    fixed("characters of a job's error message", "domain", "Jobs.MAX_MESSAGE", "cut off");
    fixed("jobs for one request and partition", "domain", "JobActivations.MAX_LOOKS", "ask again");
    group("counts of a request");
    for (Limit limit : Limit.values()) row(limit.what(), number(limit.max()), REFUSED, note(limit));
  }

  private static final String GROWS =
      "so many for each full %d MB of the gateway's heap: 18 times as many by default"
          .formatted(DeploymentLimits.HEAP_STEP_BYTES >> 20);

  private static String note(Limit limit) {
    return switch (limit) {
      case VARIABLES -> "those of all instructions together; members of a value do not count";
      case JSON_DEPTH, JSON_MEMBERS, JSON_ITEMS, JSON_VALUES ->
          "of variables by gRPC, of the whole body by REST, and of a deployed form";
      case LIST_ITEMS -> "instructions, mappings, tenant ids, variables to fetch, candidates, tags";
      case PROPERTIES -> "REST, without variables";
      case FILTER_CONDITIONS -> "each value or operator, and each empty alternative of `$or`";
      case XML_ELEMENTS ->
          "of all BPMN and DMN files, with diagrams, custom headers and comments; " + GROWS;
      case XML_ATTRIBUTES, DECISION_RULES -> GROWS;
      case EXPRESSION_TERMS ->
          "of all files of a deployment, words within strings included; " + GROWS;
      case VARIABLE_NAME,
          SEARCH_VALUES,
          FILTER_VALUES,
          SORT_FIELDS,
          FORM_PARTS,
          WEBHOOK_FIELDS,
          WEBHOOK_PARTS,
          IMPORTED_INSTANCES,
          DEPLOYMENT_FILES ->
          "";
    };
  }

  private void searches() {
    group("searches and batch operations");
    fixed("items of a page", "domain", "Page.MAX_LIMIT", REFUSED);
    fixed(
        "characters of a page",
        "gateway",
        "PartitionQueries.MAX_PAGE_CHARS",
        "the page ends early");
    fixed(
        "items that a total counts in each partition",
        "adapters-history",
        "ResultReader.MOST_COUNTED",
        "`hasMoreTotalItems`");
    fixed(
        "characters of a partition's groups in statistics",
        "adapters-history",
        "ResultReader.MOST_GROUP_CHARS",
        "an error");
    fixed("buckets of a throughput", "ports-in", "TimeStatistics.MAX_BUCKETS", REFUSED);
    fixed("items of a batch operation", "ports-in", "Batches.MAX_ITEMS", "refused");
  }

  private void models() {
    group("models and expressions");
    fixed("XML elements within each other", "adapters-bpmn", "XmlLimits.MAX_DEPTH", REFUSED);
    fixed("attributes of one XML element", "adapters-bpmn", "XmlLimits.MAX_ATTRIBUTES", REFUSED);
    fixed("characters of an XML name", "adapters-bpmn", "XmlLimits.MAX_NAME", REFUSED);
    fixed(
        "decisions that require each other in a chain",
        "adapters-bpmn",
        "Requirements.MAX_DEPTH",
        REFUSED);
    fixed(
        "evaluations that one decision requires",
        "adapters-bpmn",
        "Requirements.MAX_EVALUATIONS",
        REFUSED);
    fixed(
        "brackets within each other in an expression",
        "adapters-bpmn",
        "FeelGrammar.MAX_BRACKETS",
        REFUSED);
    fixed("operators within each other", "adapters-bpmn", "FeelGrammar.MAX_DEPTH", REFUSED);
    fixed("steps of one evaluation", "adapters-bpmn", "Budget.STEPS", INCIDENT);
    byHeap("MB of its values", HeapLimits.UNKNOWN.workMegabytes());
    fixed("evaluations within each other", "adapters-bpmn", "Budget.DEPTH", INCIDENT);
    fixed("digits of a number", "adapters-bpmn", "Budget.DIGITS", INCIDENT);
  }

  private void instances() {
    group("[instances](bpmn.md#limits)");
    fixed(
        "bytes of a variable that a step makes",
        "domain",
        "VariableSizeLimit.MAX_VALUE_BYTES",
        INCIDENT);
    fixed("call activities within each other", "domain", "Calls.MAX_DEPTH", INCIDENT);
    fixed("steps without waiting", "domain", "Runaways.MAX_STEPS", INCIDENT);
    byHeap("new element instances and tokens without waiting", Runaways.MAX_ELEMENTS);
    byHeap("MB of new variables without waiting", HeapLimits.UNKNOWN.workMegabytes());
    row(
        "variables of one process instance",
        "an eighth of the heap at most",
        "409",
        "[by the heap](#limits-that-follow-the-heap)");
    fixed(
        "instances that thrown signals start without a pause",
        "domain",
        "SignalChains.MAX_STARTS",
        INCIDENT);
    fixed(
        "elements, variables, jobs, tokens and events of an [imported instance](instance-format.md)",
        "domain",
        "Installation.MAX_KEYS",
        "`REFUSED`; sooner on a small heap");
    fixed(
        "JSON values of an imported instance, beside its variables",
        "domain",
        "Given.MAX_VALUES",
        "`REFUSED`; sooner on a small heap");
    fixed(
        "levels of JSON in an exported or imported instance; a call takes three",
        "domain",
        "Given.MAX_DEPTH",
        "400; `REFUSED`");
  }

  private void connectors() {
    group("[connectors](../develop/connectors.md)");
    setting("jobs of one connector at once, at a gateway", "skep.connectors.maxCalls", "they wait");
    setting(
        "body of a call or its response, unless it is a document",
        "skep.connectors.http.maxBodySize",
        "the job fails");
    setting("time of a call", "skep.connectors.http.maxDuration", "the job fails");
    row("JSON values of a response", "one for each kB of the heap", "the job fails", "");
    fixed(
        "headers of a response",
        "adapters-connectors",
        "GuardedHttp.MOST_HEADERS",
        "the job fails");
    fixed(
        "bytes of one of them",
        "adapters-connectors",
        "GuardedHttp.LONGEST_HEADER_BYTES",
        "the job fails");
    fixed("redirects of a call", "adapters-connectors", "Redirects.MOST", "the job fails");
    fixed("documents in a body", "adapters-connectors", "RequestBodies.MOST_DOCUMENTS", INCIDENT);
    fixed(
        "documents that the expressions of a job create",
        "adapters-connectors",
        "ConnectorFunctions.MOST_DOCUMENTS",
        INCIDENT);
  }

  private void webhooks() {
    group("webhooks");
    setting("size of a request", "skep.connectors.webhooks.maxBodySize", "413");
    setting(
        "requests a second, for a context at a gateway", "skep.connectors.webhooks.maxRate", "429");
    fixed(
        "characters of a context",
        "adapters-connectors",
        "WebhookReader.MAX_CONTEXT_LENGTH",
        "a warning");
    fixed("bytes of a JWK set", "adapters-connectors", "JwkSets.MAX_BYTES", "503");
    fixed(
        "requests that wait for partition 1",
        "adapters-connectors",
        "CatalogCopy.MOST_WAITING",
        "503");
  }

  private void storage() {
    group("storage");
    setting("size of a document", "skep.documents.maxFileSize", "413");
    setting("size of all documents", "skep.documents.maxSize", "507");
    setting("documents", "skep.documents.maxCount", "507");
    fixed(
        "users, groups, roles, mapping rules, tenants, members and authorizations together",
        "domain",
        "DirectoryLimits.MAX_ENTRIES",
        "400");
    fixed("bytes of all these", "domain", "DirectoryLimits.MAX_BYTES", "400");
    fixed(
        "characters of their ids, names and email addresses",
        "domain",
        "DirectoryLimits.MAX_NAME_LENGTH",
        "400");
    fixed(
        "characters of their descriptions, claims and resource ids",
        "domain",
        "DirectoryLimits.MAX_TEXT_LENGTH",
        "400");
    fixed(
        "characters of a password",
        "gateway",
        "DirectoryChangesUseCase.MAX_PASSWORD_LENGTH",
        "400");
    setting(
        "records that an exporter has not taken",
        "skep.broker.exporting.backlogSize",
        "the oldest are deleted");
    fixed("partitions", "domain", "Routing.MAX_PARTITIONS", "refused");
  }

  private void byHeap(String what, int most) {
    row(what, number(most), INCIDENT, "[less below `1g`](#limits-that-follow-the-heap)");
  }

  private void group(String name) {
    text.append("| **%s** | | | |\n".formatted(name));
  }

  private void row(String what, String most, String beyond, String note) {
    text.append(
        "| %s | %s | %s | %s |\n".formatted(what, most, beyond, note).replace("|  |", "| |"));
  }

  private void setting(String what, String name, String beyond) {
    Key<?> key =
        Catalogue.of(Role.BROKER).keys().stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(() -> new AssertionError("Expected the key " + name));
    row(
        what,
        key.defaultText() == null ? key.fallback() : key.defaultText(),
        beyond,
        "`" + name + "`");
  }

  /// @param constant such as `Calls.MAX_DEPTH`. Most belong to a logic version, and are private to
  ///   the class that applies them.
  private void fixed(String what, String module, String constant, String beyond) {
    String[] names = constant.split("\\.", -1);
    try {
      Field field = Class.forName(className(module, names[0])).getDeclaredField(names[1]);
      field.setAccessible(true);
      row(what, number(field.getLong(null)), beyond, "");
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Expected the constant " + constant, e);
    }
  }

  private static String className(String module, String simpleName) {
    Path sources = Path.of("..", module, "src/main/java");
    try (var files = Files.walk(sources)) {
      Path file =
          files
              .filter(each -> each.endsWith(simpleName + ".java"))
              .findFirst()
              .orElseThrow(
                  () -> new AssertionError("Expected %s in %s".formatted(simpleName, module)));
      return sources.relativize(file).toString().replace(".java", "").replace('/', '.');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String number(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }
}
