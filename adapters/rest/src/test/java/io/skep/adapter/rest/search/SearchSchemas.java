package io.skep.adapter.rest.search;

import static java.util.stream.Collectors.joining;

import io.skep.domain.view.CauseFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Use;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Generates the last section of `openapi.yaml` from the fields of each [Entity]: the schemas of
/// its item, page, search, filter and sort order.
///
/// The fields do not declare whether they can be null. A new field is nullable, and a field from
/// whose type `'null'` was removed in the file stays that way. Its marks for the strict view are
/// kept too.
final class SearchSchemas {
  private static final String MARKER = "    # Generated from domain/view";
  private static final String SEARCH =
      """
      <Item>Page:
        type: object
        required: [items, page]
        properties:
          items: {type: array, items: {$ref: '#/components/schemas/<Item>'}}
          page: {$ref: '#/components/schemas/FoundPage'}
      <Item>Search:
        type: object
        properties:
          filter: {$ref: '#/components/schemas/<Item>Filter'}
          sort: {type: array, items: {$ref: '#/components/schemas/<Item>Sort'}}
          page: {$ref: '#/components/schemas/Page'}
      <Item>Sort:
        type: object
        required: [field]
        properties:
          field: {type: string, enum: [<sort>]}
          order: {type: string, enum: [ASC, DESC], default: ASC}
      <Item>Filter:
        type: object
        properties:
      """;

  private SearchSchemas() {}

  /// Returns the document with its generated section up to date.
  static String update(String document) {
    int start = document.indexOf('\n', document.indexOf(MARKER)) + 1;
    var text = new StringBuilder(document.substring(0, start));
    for (Entity entity : Entity.values()) {
      if (fields(entity, Use.SHOW).findAny().isEmpty()) continue;
      text.append(item(entity, section(document, name(entity))).indent(4));
      if (document.contains("  /v2/" + entity.path() + "/search:"))
        text.append(search(entity).indent(4));
    }
    return text.toString();
  }

  /// The name of the entity's item schema, such as `ProcessInstance`.
  private static String name(Entity entity) {
    return Arrays.stream(entity.name().split("_"))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(joining());
  }

  /// The lines of a schema, stripped; none if the document does not have it yet.
  private static List<String> section(String document, String name) {
    return document
        .lines()
        .dropWhile(line -> !line.equals("    " + name + ":"))
        .skip(1)
        .takeWhile(line -> line.startsWith("      "))
        .map(String::strip)
        .toList();
  }

  private static String item(Entity entity, List<String> before) {
    var required = new ArrayList<String>();
    var properties = new ArrayList<String>();
    for (Field field : fields(entity, Use.SHOW).toList()) {
      if (!field.is(Use.DETAIL)) required.add(field.name());
      String line =
          before.stream()
              .filter(each -> each.startsWith(field.name() + ": {"))
              .findAny()
              .orElse("");
      int marksAt = line.indexOf(", x-");
      String marks = marksAt < 0 ? "}" : line.substring(marksAt);
      String notNull = property(field, false) + marks;
      properties.add(line.equals(notNull) ? notNull : property(field, true) + marks);
    }
    if (entity == Entity.NOTE) {
      required.add("authorName");
      properties.add(
          "authorName: {type: [string, 'null'], description: The display name of its author}");
    }
    if (entity == Entity.TASK) {
      required.add("permittedActions");
      properties.add("permittedActions: {%s}".formatted(arrayOf("TaskAction")));
      required.add("hasUnknownCandidates");
      properties.add("hasUnknownCandidates: {type: boolean}");
      required.add("hasUnknownAssignee");
      properties.add(
          "hasUnknownAssignee: {type: boolean, description: Whether the task is open and its assignee is known not to be a user}");
      required.add("isSuspended");
      properties.add(
          "isSuspended: {type: boolean, description: Whether the task is open and its process instance is suspended}");
      required.add("isPostponed");
      properties.add(
          "isPostponed: {type: boolean, description: 'Whether the task is open, and has a future follow-up date or a postponement'}");
      required.add("postponedUntil");
      properties.add(
          "postponedUntil: {type: [string, 'null'], format: date-time, description: 'When the postponement by the assignee or, if the task is unassigned, by the caller ends; null if there is none'}");
      required.add("userNames");
      properties.add(
          "userNames: {type: object, additionalProperties: {type: string}, description: 'The display names of its assignee, candidate users and completer, by username'}");
    }
    return "%s:\n  type: object\n  required: %s\n  properties:\n%s"
        .formatted(name(entity), required, String.join("\n", properties).indent(4));
  }

  /// Without the closing brace.
  private static String property(Field field, boolean isNullable) {
    String type = isNullable ? "type: [%s, 'null']" : "type: %s";
    String text = type.formatted("string");
    String schema =
        switch (field.type()) {
          case FieldType.TEXT -> text;
          case FieldType.CHOICE ->
              text
                  + ", enum: ["
                  + String.join(", ", field.choices())
                  + (isNullable ? ", null]" : "]");
          case FieldType.KEY -> text + ", pattern: '^-?[0-9]+$'";
          case FieldType.DATE -> text + ", format: date-time";
          case FieldType.INTEGER -> type.formatted("integer") + ", format: int64";
          case FieldType.BOOLEAN -> type.formatted("boolean");
          case FieldType.TEXTS -> "type: array, items: {type: string}";
          case FieldType.JSON -> json(field);
        };
    return "%s: {%s".formatted(field.name(), schema);
  }

  private static String json(Field field) {
    if (field.equals(CauseFields.STORED_VARIABLES))
      return "type: [array, 'null'], items: {type: object, additionalProperties: true}";
    if (Entity.CAUSE.has(field)) return "type: [object, 'null'], additionalProperties: true";
    return switch (field.name()) {
      case "customHeaders", "toolProperties" ->
          "type: object, additionalProperties: {type: string}";
      case "metadata" -> "type: object, additionalProperties: true";
      case "completionVariables" -> "type: [object, 'null'], additionalProperties: true";
      case "details" -> reference("WaitStateDetails");
      case "errors" -> arrayOf("BatchOperationError");
      case "evaluatedInputs" -> arrayOf("EvaluatedInput");
      case "failures" -> arrayOf("JobFailure");
      case "matchedRules" -> arrayOf("MatchedRule");
      default -> throw new AssertionError("Expected a schema for the JSON field " + field);
    };
  }

  private static String search(Entity entity) {
    String sort = fields(entity, Use.SORT).map(Field::askedAs).collect(joining(", "));
    String filters =
        Stream.of(
                filters(fields(entity, Use.FILTER).map(Field::askedAs), reference("Comparison")),
                furtherFilters(entity),
                filters(Stream.of("$or"), arrayOf(name(entity) + "Filter")))
            .collect(joining());
    return SEARCH.replace("<Item>", name(entity)).replace("<sort>", sort) + filters.indent(4);
  }

  /// The filters that are not fields of the entity.
  private static String furtherFilters(Entity entity) {
    String variables = arrayOf("VariableComparison");
    String ofTasks = filters(Stream.of("processInstanceVariables", "localVariables"), variables);
    return switch (entity) {
      case PROCESS_INSTANCE ->
          filters(
                  RelatedFilter.OF_PROCESS_INSTANCES.stream().map(RelatedFilter::name),
                  reference("Comparison"))
              + filters(Stream.of("variables"), variables)
              + "hasRetriesLeft: {type: boolean}\n";
      case USER_TASK -> ofTasks;
      case TASK ->
          ofTasks
              + filters(Stream.of("variables"), variables)
              + "isForMe: {type: boolean, description: 'Tasks assigned to the caller, and unassigned tasks for which the caller is a candidate'}\n"
              + "hasUnknownAssignee: {type: boolean}\n"
              + "isPostponed: {type: boolean}\n"
              + "hasPostponement: {type: boolean, description: 'Tasks with a postponedUntil. Unlike isPostponed, it ignores follow-up dates'}\n";
      default -> "";
    };
  }

  private static String filters(Stream<String> names, String schema) {
    return names.map(name -> name + ": {" + schema + "}\n").collect(joining());
  }

  private static Stream<Field> fields(Entity entity, Use use) {
    return entity.fields().stream().filter(field -> field.is(use));
  }

  private static String arrayOf(String name) {
    return "type: array, items: {" + reference(name) + "}";
  }

  private static String reference(String name) {
    return "$ref: '#/components/schemas/" + name + "'";
  }
}
