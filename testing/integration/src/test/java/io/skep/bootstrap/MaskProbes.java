package io.skep.bootstrap;

import static java.util.stream.Collectors.joining;

import io.skep.bootstrap.permission.Row;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Use;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The requests of [MaskPropertyTest]: one for each reading route, and generated searches. JSON has
/// ' for ".
final class MaskProbes {
  /// What masked variables contain, and what searches compare them with.
  static final List<String> VALUES =
      List.of(
          "100",
          "61000.5",
          "-3",
          "'DE02'",
          "'CH93'",
          "'%s'".formatted("long".repeat(2_100)),
          "true",
          "null",
          "[1,2]",
          "{'base':100}",
          "{'base':70000,'bonus':'DE02'}");

  private static final List<String> NAMES =
      List.of("salary", "payerIban", "localIban", "copy", "body", "pay", "grade");
  private static final List<String> BOUNDS = List.of("0", "100", "61000", "62000", "'DE'");
  private static final List<String> OF_ORDER = List.of("$gt", "$gte", "$lt", "$lte");
  private static final List<String> PATTERNS = List.of("*", "*0*", "?DE*", "{*", "???", "*long*");

  /// These describe the node or the passing of real time, or stream.
  private static final Pattern OF_NODE =
      Pattern.compile(
          "/v[12]/(topology|clock|cluster|changes|history/status|system/usage-metrics|jobs/statistics/.*|workers|backups.*)(\\?.*)?");

  private static final Pattern QUERY =
      Pattern.compile(
          ".*/(search|replay|expression/evaluation)|/engine-rest/(task|process-instance|job)(/count)?");
  private static final Pattern NAME = Pattern.compile("\\{(\\w+)}");
  private static final String SHORT_PAGE = "'page':{'limit':2";

  private final Map<String, String> things;
  private final SplittableRandom random;

  /// @param body `null` for a `GET`
  record Probe(String path, String body) {
    boolean isPaged() {
      return path.startsWith("/v2/") && body != null && body.contains(SHORT_PAGE);
    }

    /// The body that asks for the next page.
    String after(String cursor) {
      return body.replace(SHORT_PAGE, SHORT_PAGE + ",'after':'%s'".formatted(cursor));
    }
  }

  /// @param things keys by their names in `permission/calls.txt`
  MaskProbes(Map<String, String> things, SplittableRandom random) {
    this.things = new HashMap<>(things);
    this.things.put("from", "2000-01-01T00:00:00Z");
    this.things.put("to", "2100-01-01T00:00:00Z");
    this.things.put("amountName", "salary");
    this.random = random;
  }

  /// Each reading call of `permission/calls.txt`, also for an ended instance and its task, and for
  /// an instance with an incident.
  List<Probe> ofEachRoute() {
    var probes = new LinkedHashSet<Probe>();
    for (Row row : Row.all()) {
      if (!row.call().matches("(GET|POST) /(v1|v2|engine-rest)/.*")) continue;
      boolean isGet = row.call().startsWith("GET");
      String path = row.call().substring(row.call().indexOf(' ') + 1);
      boolean reads = isGet || row.role().startsWith("LOOK") || QUERY.matcher(path).matches();
      if (!reads || OF_NODE.matcher(path).matches()) continue;
      String body = isGet ? null : row.body().replace("amount", "salary");
      probes.add(probe(path, body));
      probes.add(probe(ofEnded(path), isGet ? null : ofEnded(body)));
      probes.add(probe(ofFailed(path), isGet ? null : ofFailed(body)));
    }
    return List.copyOf(probes);
  }

  private static String ofEnded(String text) {
    return text.replace("{instance}", "{newEndedInstance}").replace("{task}", "{completedTask}");
  }

  private static String ofFailed(String text) {
    return text.replace("{instance}", "{failedInstance}");
  }

  /// Each search that can compare a variable, its copy or a message, for one salary.
  List<Probe> ofSalary(String salary) {
    String equal = "{'$eq':'%s'}".formatted(salary);
    String copy = "'name':'copy','value':" + equal;
    String part = "{'$containsIgnoreCase':'%s'}".formatted(salary);
    String message = filter("'errorMessage':" + part);
    var all = new ArrayList<>(searches("name", "salary", salary, equal, false));
    all.addAll(
        List.of(
            probe("/v2/variables/search", filter(copy)),
            probe("/v2/tasks/search", filter("'localVariables':[{%s}]".formatted(copy))),
            probe("/v2/tasks/search", filter("'summary':" + part)),
            probe("/v2/incidents/search", message),
            probe("/v2/incidents/search", "{'sort':[{'field':'errorMessage'}]}"),
            probe("/v2/process-instances/search", message),
            probe("/v2/incidents/statistics/groups", message),
            probe("/v2/incidents/statistics/process-instances-by-error", "{}")));
    return all;
  }

  /// A search with a random filter and order.
  Probe next() {
    String name = pick(NAMES);
    String value = pick(VALUES);
    List<Probe> searches =
        random.nextInt(4) == 0
            ? searches("path", name + ".base", value, comparison(), true)
            : searches("name", name, value, comparison(), true);
    return random.nextInt(3) == 0 ? ofVariables() : pick(searches);
  }

  private List<Probe> searches(
      String naming, String name, String value, String comparison, boolean isSorted) {
    String variable = "[{'%s':'%s','value':%s}]".formatted(naming, name, comparison);
    String own = "'name':'%s','value':%s".formatted(name, comparison);
    String equal = "[{'name':'%s','operator':'eq','value':%s}]";
    String period = "'from':'{from}','to':'{to}','processDefinitionId':'order'";
    String ofInstance = "'variables':" + variable;
    String ofTask = "'processInstanceVariables':" + variable;
    var all = new ArrayList<Probe>();
    for (Entity entity : List.of(Entity.TASK, Entity.USER_TASK))
      for (String filter : List.of(ofTask, "'localVariables':" + variable))
        all.add(probe("/v2/%s/search".formatted(entity.path()), search(entity, filter, isSorted)));
    String tasks = search(Entity.TASK, "'state':'CREATED'," + ofInstance, isSorted);
    String instances = search(Entity.PROCESS_INSTANCE, ofInstance, isSorted);
    String either = "'$or':[{%s},{'businessId':'none'}]".formatted(ofInstance);
    String variables = search(Entity.VARIABLE, own, isSorted);
    String definitions = "/v2/process-definitions/";
    all.addAll(
        List.of(
            probe("/v2/tasks/search", tasks),
            probe("/v2/process-instances/search", instances),
            probe(
                "/v2/process-instances/search", search(Entity.PROCESS_INSTANCE, either, isSorted)),
            probe("/v2/variables/search", variables),
            probe("/v2/user-tasks/{task}/variables/search", variables),
            probe("/v2/tasks/{task}/effective-variables/search", variables),
            probe(definitions + "{process}/variable-names/search", filter(own)),
            probe(definitions + "{process}/statistics/element-instances", filter(ofInstance)),
            probe(definitions + "statistics/durations", filter(period + "," + ofInstance)),
            probe(definitions + "statistics/throughput", filter(period + "," + ofInstance)),
            probe(
                definitions + "statistics/throughput",
                "{'filter':{%s},'groupBy':'%s'}".formatted(period, name)),
            probe(
                "/v2/process-instances/modification/dry-run",
                "{'filter':{%s},'moveInstructions':[{'sourceElementId':'review','targetElementId':'review'}]}"
                    .formatted(ofInstance)),
            probe(
                "/v1/variables/search",
                filter("'name':'%s','value':%s".formatted(name, text(value)))),
            probe(
                "/v1/tasks/search",
                "{'taskVariables':%s}".formatted(equal.formatted(name, text(value)))),
            tool("searchProcessInstances", instances),
            tool("searchUserTasks", search(Entity.USER_TASK, ofTask, isSorted)),
            tool("searchVariables", variables),
            tool("searchUserTaskVariables", "{'userTaskKey':'{task}'," + variables.substring(1))));
    for (String path : List.of("/engine-rest/task", "/engine-rest/task/count"))
      for (String scope : List.of("processVariables", "taskVariables"))
        all.add(probe(path, "{'%s':%s}".formatted(scope, equal.formatted(name, value))));
    for (String path :
        List.of("/engine-rest/process-instance", "/engine-rest/process-instance/count"))
      all.add(probe(path, "{'variables':%s}".formatted(equal.formatted(name, value))));
    return all;
  }

  /// A search of variables that names none, or of their previous values.
  private Probe ofVariables() {
    String filter = pick(List.of("", "'value':" + comparison(), "'isTruncated':true"));
    String whole = pick(List.of("", "?truncateValues=false"));
    return switch (random.nextInt(4)) {
      case 0 ->
          probe("/v2/variable-values/search" + whole, search(Entity.VARIABLE_VALUE, filter, true));
      case 1 ->
          probe("/v1/variables/search", "{'size':3,'sort':[{'field':'value','order':'DESC'}]}");
      default -> {
        String owner = pick(List.of("", "user-tasks/{task}/", "user-tasks/{completedTask}/"));
        yield probe(
            "/v2/%svariables/search%s".formatted(owner, whole),
            search(Entity.VARIABLE, filter, true));
      }
    };
  }

  private String comparison() {
    String one = text(pick(VALUES));
    return switch (random.nextInt(7)) {
      case 4 -> "{'$containsIgnoreCase':'%s'}".formatted(pick(List.of("0", "de", "LONG")));
      case 0 -> "{'$like':'%s'}".formatted(pick(PATTERNS));
      case 1 -> "{'%s':[%s,%s]}".formatted(pick(List.of("$in", "$notIn")), one, text(pick(VALUES)));
      case 2 -> "{'$exists':%b}".formatted(random.nextBoolean());
      case 3 -> "{'%s':%s}".formatted(pick(List.of("$eq", "$neq")), one);
      default -> "{'%s':%s}".formatted(pick(OF_ORDER), text(pick(BOUNDS)));
    };
  }

  private String search(Entity entity, String filter, boolean isSorted) {
    if (!isSorted) return filter(filter);
    // The clusters have different times, which would be in the cursors.
    List<String> sortable =
        entity.fields().stream()
            .filter(field -> field.is(Use.SORT) && field.type() != FieldType.DATE)
            .map(Field::askedAs)
            .toList();
    boolean isByValue = entity == Entity.VARIABLE && random.nextBoolean();
    String orders =
        Stream.of(isByValue ? "value" : pick(sortable), pick(sortable))
            .distinct()
            .map(
                name -> "{'field':'%s','order':'%s'}".formatted(name, pick(List.of("ASC", "DESC"))))
            .collect(joining(","));
    return "{'filter':{%s},'sort':[%s],%s}}".formatted(filter, orders, SHORT_PAGE);
  }

  private static String filter(String properties) {
    return "{'filter':{%s}}".formatted(properties);
  }

  /// JSON as a string.
  private static String text(String json) {
    return "'" + json.replace("'", "\\'") + "'";
  }

  private Probe tool(String name, String arguments) {
    return probe(
        "/mcp/cluster",
        "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'%s','arguments':%s}}"
            .formatted(name, arguments));
  }

  private Probe probe(String path, String body) {
    return new Probe(fill(path), body == null ? null : fill(body));
  }

  /// What the clusters do not have gets the key 1.
  private String fill(String text) {
    return NAME.matcher(text).replaceAll(name -> things.getOrDefault(name.group(1), "1"));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
