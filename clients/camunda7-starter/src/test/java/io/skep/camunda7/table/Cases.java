package io.skep.camunda7.table;

import static com.example.table.TableApplication.LOG;
import static io.skep.camunda7.table.Run.newYear;
import static io.skep.camunda7.table.Run.outcomeOf;

import com.example.table.TableApplication.Parcel;
import io.skep.camunda7.table.Run.Desk;
import io.skep.camunda7.table.Side.Message;
import io.skep.camunda7.table.Side.OpenTask;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.variable.Variables;
import org.camunda.spin.Spin;

/// The table. No case states its result, because Camunda 7 gives it.
@SuppressWarnings("JavaUtilDate") // The engine's API has this type.
final class Cases {
  private static final Map<String, Object> NONE = Map.of();
  private static final String AFTER_COMMIT = "after the commit";

  private Cases() {}

  static Stream<Case> all() {
    return Stream.of(
            messages(), signals(), queries(), variables(), conflicts(), code(), transactions())
        .flatMap(List::stream);
  }

  private static List<Case> messages() {
    return List.of(
        toOrders("by business key", _ -> new Message("paid").businessKey("a").setting("n", 7L)),
        toOrders("by instance", id -> new Message("paid").instance(id)),
        toOrders(
            "by instance and another business key",
            id -> new Message("paid").instance(id).businessKey("b")),
        toOrders("by variable", _ -> new Message("paid").where("number", 2)),
        toOrders("by a Long", _ -> new Message("paid").where("total", 5L)),
        toOrders(
            "by business key and variable",
            _ -> new Message("paid").businessKey("c").where("town", "Bern")),
        toOrders("replacing a type", _ -> new Message("paid").businessKey("a").setting("total", 1)),
        toOrders("for several receivers", _ -> new Message("paid").where("town", "Bern")),
        toOrders("without criteria", _ -> new Message("paid")),
        toOrders("to all that match", _ -> new Message("paid").where("town", "Bern").toAll()),
        toOrders("to all", _ -> new Message("paid").toAll()),
        toOrders("to all of none", _ -> new Message("paid").businessKey("z").toAll()),
        toOrders("for an unknown business key", _ -> new Message("paid").businessKey("z")),
        toOrders("with an unknown name", id -> new Message("unknown").instance(id)),
        beforeDelegate("by business key", _ -> new Message("billed").businessKey("key")),
        beforeDelegate("by instance", id -> new Message("billed").instance(id)),
        beforeDelegate("by its result", _ -> new Message("billed").where("price", 42)),
        beforeDelegate("without criteria", _ -> new Message("billed")),
        beforeDelegate("to all", _ -> new Message("billed").toAll()),
        new Case(
            "message for an idle instance",
            run -> {
              String id = run.start("review");
              return List.of(send(run, new Message("approved").businessKey("key")), run.at(id));
            }),
        new Case(
            "message to all with one business key",
            run -> {
              String[] ids = {run.start("order"), run.start("order")};
              return List.of(
                  send(run, new Message("paid").businessKey("key").toAll()), run.at(ids));
            }),
        new Case(
                "message to one of two with one business key",
                run -> {
                  String[] ids = {run.start("order"), run.start("order")};
                  return List.of(
                      run.side().correlate(new Message("paid").instance(ids[0])), run.at(ids));
                })
            .refused("Give the message a correlation key that identifies one instance"),
        new Case(
            "start message",
            run -> {
              Object result = send(run, new Message("asked").businessKey("key").setting("n", 7L));
              String id = run.side().instances("key").getFirst();
              return List.of(result, run.at(id), Run.variables(run.other(), id));
            }));
  }

  private static Case toOrders(String name, Function<String, Message> forFirst) {
    return new Case(
        "message " + name,
        run -> {
          String[] ids = {
            run.side().start("order", "a", Map.of("town", "Bern", "number", 1, "total", 5L)),
            run.side().start("order", "b", Map.of("town", "Bern", "number", 2)),
            run.side().start("order", "c", Map.of("town", "Rome", "number", 3))
          };
          return List.of(
              send(run, forFirst.apply(ids[0])), run.at(ids), Run.variables(run.other(), ids[0]));
        });
  }

  private static Case beforeDelegate(String name, Function<String, Message> message) {
    return new Case(
        "message before the delegate has run, " + name,
        run -> {
          String id = run.start("invoice");
          return List.of(send(run, message.apply(id)), run.at(id));
        });
  }

  private static Object send(Run run, Message message) {
    var results = new ArrayList<String>();
    return List.of(outcomeOf(() -> results.addAll(run.side().correlate(message))), results);
  }

  private static List<Case> signals() {
    return List.of(
        new Case(
            "signal before the delegates have run",
            run -> {
              String[] ids = {run.start("shop", "a"), run.start("shop", "b")};
              run.side().signal("opened", Map.of("n", 7L));
              return List.of(run.at(ids), Run.variables(run.other(), ids[1]));
            }),
        new Case(
            "signal without a receiver",
            run -> {
              run.side().signal("opened", NONE);
              return run.at(run.start("shop"));
            }),
        new Case(
            "start signal",
            run -> {
              run.side().signal("alarm", NONE);
              run.await(
                  "the start",
                  () -> run.side().countTasks(Map.of("taskDefinitionKey", "evacuate")) > 0);
              return run.side().countTasks(Map.of("processDefinitionKey", "rescue"));
            }));
  }

  private static List<Case> queries() {
    return List.of(
        query(NONE),
        queryOf("processInstanceId", Desk::first),
        queryOf(
            "processInstanceIdIn",
            desk -> List.of(desk.second(), desk.file().getProcessInstanceId())),
        queryOf("processDefinitionId", desk -> desk.file().getProcessDefinitionId()),
        queryOf("executionId", desk -> desk.file().getExecutionId()),
        queryOf("taskId", desk -> desk.file().getId()),
        queryOf("taskIdIn", desk -> List.of(desk.file().getId(), "unknown")),
        ofFile("createdOn"),
        ofFile("createdBefore"),
        ofFile("createdAfter"),
        query("processInstanceId", "unknown"),
        query("processInstanceBusinessKey", "desk-1"),
        query("processInstanceBusinessKeyIn", List.of("desk-2", "old")),
        query("processInstanceBusinessKeyLike", "desk-_"),
        query("processDefinitionKey", "archive"),
        query("processDefinitionKeyIn", List.of("desk", "unknown")),
        query("tenantIdIn", List.of("blue")),
        query("withoutTenantId", true),
        query("active", true),
        query("suspended", true),
        query("taskId", "unknown"),
        query("taskDefinitionKey", "pack"),
        query("taskDefinitionKeyIn", List.of("pack", "file")),
        query("taskDefinitionKeyIn", List.of()),
        query("taskDefinitionKeyLike", "c%"),
        query("name", "Check order"),
        query("name", "cHECK ORDER"),
        query("name", "Check%"),
        query("name", "count 100% stock"),
        query("nameLike", "%O%"),
        query("nameLike", "%0\\%%"),
        query("nameLike", "f_le"),
        query("nameLike", "*"),
        query("priority", 50),
        query("minPriority", 50),
        query("maxPriority", 30),
        query("createdAfter", newYear(2000)),
        query("createdBefore", newYear(2999)),
        query("dueDate", newYear(2032)),
        query("dueBefore", newYear(2032)),
        query("dueAfter", newYear(2032)),
        query("followUpDate", newYear(2022)),
        query("followUpBefore", newYear(2022)),
        query("followUpAfter", newYear(2022)),
        query("assignee", "ada"),
        query("assignee", "ADA"),
        query("assigneeIn", List.of("adam", "bo")),
        query("assigneeLike", "ada_"),
        query("assigned", true),
        query("unassigned", true),
        query("candidateUser", "bo"),
        query("candidateGroup", "sales"),
        query("candidateGroups", List.of("audit", "unknown")),
        query(Map.of("candidateGroup", "sales", "includeAssignedTasks", true)),
        query(Map.of("candidateGroup", "sales", "assignee", "ada")),
        query("processVariables", new Side.Comparison("town", "eq", "Bern")),
        query("processVariables", new Side.Comparison("amount", "eq", 5L)),
        query("processVariables", new Side.Comparison("amount", "gt", 5))
            .refusedByRest("other operators are not supported"),
        query("processVariables", new Side.Comparison("code", "like", "a\\_1"))
            .refusedByRest("other operators are not supported"),
        query("taskVariables", new Side.Comparison("note", "eq", "pack")),
        sorted("name", "asc"),
        sorted("priority", "desc"),
        sorted("dueDate", "desc"),
        sorted("followUpDate", "asc"),
        query(
            Map.of(
                "active",
                true,
                "taskDefinitionKeyIn",
                List.of("check", "file"),
                "sortBy",
                "created",
                "sortOrder",
                "desc")),
        query(
            Map.of(
                "active",
                true,
                "sortBy",
                "priority",
                "sortOrder",
                "asc",
                "firstResult",
                1,
                "maxResults",
                2)));
  }

  private static Case query(String criterion, Object value) {
    return query(Map.of(criterion, value));
  }

  private static Case query(Map<String, Object> criteria) {
    return new Case("tasks with " + new TreeMap<>(criteria), run -> find(run, criteria));
  }

  private static Case queryOf(String criterion, Function<Desk, Object> value) {
    return new Case(
        "tasks with " + criterion, run -> find(run, Map.of(criterion, value.apply(run.desk()))));
  }

  private static Case ofFile(String criterion) {
    return new Case(
        "task with its own time as " + criterion,
        run ->
            find(
                run,
                Map.of("taskDefinitionKey", "file", criterion, run.desk().file().getCreateTime())));
  }

  private static Case sorted(String field, String direction) {
    return query(
        Map.of("processInstanceBusinessKey", "desk-1", "sortBy", field, "sortOrder", direction));
  }

  private static Object find(Run run, Map<String, Object> criteria) {
    Stream<String> found = run.side().tasks(criteria).stream().map(run.desk()::label);
    return List.of(
        (criteria.containsKey("sortBy") ? found : found.sorted()).toList(),
        run.side().countTasks(criteria));
  }

  private static List<Case> variables() {
    return List.of(
        value("string", () -> "Zürich \"5\""),
        value("boolean", () -> true),
        value("null", () -> null),
        value("short", () -> (short) 3),
        value("integer", () -> -3),
        value("small long", () -> 3L),
        value("large long", () -> Long.MAX_VALUE),
        value("whole double", () -> 3.0),
        value("double", () -> 0.1),
        value("date", () -> new Date(1_234_567_890_123L)),
        value("string like a date", () -> "2030-01-01T00:00:00.000Z"),
        value("bytes", () -> new byte[] {0, -1, 2}),
        value("JSON", () -> Spin.JSON("{\"a\":[1,true]}")),
        value(
            "file",
            () ->
                Variables.fileValue("a.pdf")
                    .mimeType("application/pdf")
                    .file(new byte[] {1, 2})
                    .create()),
        value("object", () -> new Parcel("Bern", 20)),
        new Case(
                "transient variable",
                run ->
                    Run.variables(
                        run.other(),
                        run.side()
                            .start(
                                "plain",
                                "key",
                                Map.of("v", Variables.stringValue("secret", true)))))
            .refused("Skep would store it"),
        new Case(
            "list that a delegate would read",
            run ->
                Run.variables(
                    run.services(), run.side().start("plain", "key", Map.of("v", items())))),
        new Case(
            "variable that a delegate removes",
            run -> {
              String id = run.side().start("tidy", "key", Map.of("old", 1L, "kept", 1));
              return List.of(Run.variables(run.side(), id), List.copyOf(LOG));
            }),
        new Case(
            "variable that is removed and set again",
            run -> {
              String id = run.side().start("plain", "key", Map.of("v", 1L));
              run.services().runtime().removeVariable(id, "v");
              var removed = Run.variables(run.side(), id);
              run.side().setVariable(id, "v", null);
              return List.of(removed, Run.variables(run.other(), id));
            }));
  }

  /// The value is given at the start, and replaces values of other types in two ways.
  private static Case value(String name, Supplier<Object> value) {
    return new Case(
        "variable: " + name,
        run -> {
          var variables = new HashMap<String, Object>(Map.of("set", 1L, "submitted", new Date(0)));
          variables.put("given", value.get());
          String id = run.side().start("plain", "key", variables);
          run.side().setVariable(id, "set", value.get());
          run.side()
              .complete(run.task(id).id(), Collections.singletonMap("submitted", value.get()));
          return Run.variables(run.other(), id);
        });
  }

  private static List<Case> conflicts() {
    return List.of(
        new Case(
            "claims by two users",
            run -> {
              String id = run.start("plain");
              String task = run.task(id).id();
              return Arrays.asList(
                  outcomeOf(() -> run.other().claim(task, "ada")),
                  outcomeOf(() -> run.side().claim(task, "ada")),
                  outcomeOf(() -> run.side().claim(task, "bo")),
                  run.task(id).assignee(),
                  outcomeOf(() -> run.side().claim(task, null)),
                  run.task(id).assignee(),
                  outcomeOf(() -> run.side().claim(task, "bo")),
                  run.task(id).assignee());
            }),
        new Case(
            "calls for a completed task",
            run -> {
              String id = run.start("plain");
              String task = run.task(id).id();
              run.side().claim(task, "ada");
              run.other().complete(task, Map.of("n", 1));
              return List.of(
                  outcomeOf(() -> run.side().complete(task, Map.of("n", 2))),
                  outcomeOf(() -> run.side().claim(task, "bo")),
                  run.at(id),
                  Run.variables(run.side(), id));
            }),
        new Case(
            "calls for an unknown task",
            run ->
                List.of(
                    outcomeOf(() -> run.side().complete("unknown", NONE)),
                    outcomeOf(() -> run.side().claim("unknown", "bo")))),
        new Case(
            "listener that refuses a completion",
            run -> {
              String id = run.start("form");
              String task = run.task(id).id();
              return List.of(
                  outcomeOf(() -> run.side().complete(task, Map.of("ok", false))),
                  run.at(id),
                  Run.variables(run.side(), id),
                  outcomeOf(() -> run.side().complete(task, Map.of("ok", true))),
                  run.at(id),
                  List.copyOf(LOG));
            }),
        new Case(
            "listener that refuses a claim",
            run -> {
              String id = run.start("form");
              String task = run.task(id).id();
              return Arrays.asList(
                  outcomeOf(() -> run.side().claim(task, "eve")),
                  run.task(id).assignee(),
                  outcomeOf(() -> run.side().claim(task, "ada")),
                  run.task(id).assignee());
            }));
  }

  private static List<Case> code() {
    return List.of(
        new Case("result of a delegate", run -> Run.variables(run.side(), run.start("split"))),
        new Case("task behind a delegate, beside another task", run -> run.at(run.start("split"))),
        new Case(
            "instance that ends with a delegate",
            run -> {
              run.start("short");
              return run.side().instances("key");
            }),
        collecting("collect"),
        collecting("collectLater"),
        new Case(
            "delegates of parallel sub-processes",
            run -> {
              String id = run.side().start("chain", "key", Map.of("items", items()));
              run.await("the task", () -> !run.at(id).getFirst().isEmpty());
              return LOG.stream().sorted().toList();
            }),
        retrying("retried"),
        retrying("retriedTwice"),
        new Case(
            "attempts without a continuation",
            run -> {
              String id = run.start("notRetried");
              try {
                run.side().complete(run.task(id).id(), NONE);
                run.await("the incident", () -> run.side().hasIncident(id));
              } catch (ProcessEngineException | IllegalStateException e) {
                // Only Camunda 7 runs the delegate in the call.
                if (!String.valueOf(e.getMessage()).contains("down")) throw e;
              }
              return LOG.size();
            }),
        new Case(
                "read after a delegate has failed",
                run -> {
                  String id = run.start("notRetried");
                  String task = run.task(id).id();
                  try {
                    run.side().complete(task, NONE);
                  } catch (ProcessEngineException | IllegalStateException e) {
                    LOG.add(e.getClass().getSimpleName());
                  }
                  return run.at(id);
                })
            .onlyInJava()
            .refused("remove the cause and resolve it"),
        new Case(
                "listeners of a deleted instance",
                run -> {
                  String id = run.start("watched");
                  run.services().runtime().deleteProcessInstance(id, "not needed");
                  return List.of(run.side().instances("key"), List.copyOf(LOG));
                })
            .onlyInJava(),
        new Case("variable mapping in Java", run -> run.at(run.start("mapped")))
            .onlyInJava()
            .refused("camunda:in and camunda:out"),
        new Case("the engine's internal context", run -> run.at(run.start("internal")))
            .onlyInJava()
            .refused("Use execution.getProcessEngineServices()"));
  }

  private static List<String> items() {
    return new ArrayList<>(List.of("a", "b", "c", "d", "e"));
  }

  private static Case collecting(String process) {
    return new Case(
        "parallel delegates in " + process,
        run -> {
          String id =
              run.side()
                  .start(
                      process,
                      "key",
                      Map.of("items", items(), "results", new ArrayList<>(), "sum", 0));
          run.await("the task", () -> !run.at(id).getFirst().isEmpty());
          Map<String, Object> variables = run.services().variables(id);
          // The job executor takes the items in any order.
          return List.of(
              ((List<?>) variables.get("results")).stream().map(String::valueOf).sorted().toList(),
              variables.get("sum"));
        });
  }

  private static Case retrying(String process) {
    return new Case(
        "attempts in " + process,
        run -> {
          String id = run.start(process);
          run.await("the incident", () -> run.side().hasIncident(id));
          return LOG.size();
        });
  }

  private static List<Case> transactions() {
    return List.of(
        afterStart("its variables", "plain", (run, id) -> Run.variables(run.side(), id)),
        afterStart("a delegate's result", "split", (run, id) -> Run.variables(run.side(), id))
            .refused(AFTER_COMMIT),
        afterStart("its tasks", "plain", Run::at).refused(AFTER_COMMIT),
        afterStart("its business key", "plain", (run, _) -> run.side().instances("key").size())
            .refused(AFTER_COMMIT),
        afterStart("another instance", "plain", (run, _) -> run.at(run.desk().first())),
        afterChange(
                "completion, the next task",
                (run, task) -> {
                  run.side().complete(task.id(), NONE);
                  return run.side().countTasks(Map.of("taskDefinitionKey", "two"));
                })
            .refused(AFTER_COMMIT),
        afterChange(
            "completion, another one",
            (run, task) -> {
              run.side().complete(task.id(), NONE);
              return outcomeOf(() -> run.side().complete(task.id(), NONE));
            }),
        afterChange(
            "claim, the assignee",
            (run, task) -> {
              run.side().claim(task.id(), "bo");
              return run.task(task.instanceId()).assignee();
            }),
        afterChange(
            "claim, another claim",
            (run, task) -> {
              run.side().claim(task.id(), "bo");
              return outcomeOf(() -> run.side().claim(task.id(), "ada"));
            }),
        afterChange(
                "claim, the user's tasks",
                (run, task) -> {
                  run.side().claim(task.id(), "bo");
                  return run.side().countTasks(Map.of("assignee", "bo"));
                })
            .refused(AFTER_COMMIT),
        afterChange(
            "variable, its value",
            (run, task) -> {
              run.side().setVariable(task.instanceId(), "v", new BigDecimal("100.00"));
              return Run.variables(run.side(), task.instanceId());
            }),
        afterChange(
                "deletion, the instance",
                (run, task) -> {
                  run.services().runtime().deleteProcessInstance(task.instanceId(), "not needed");
                  return run.side().instances("key");
                })
            .refused(AFTER_COMMIT),
        afterMessageToBoth(0),
        afterMessageToBoth(1),
        new Case(
                "start, message and signal in one transaction",
                run -> {
                  String[] ids =
                      run.inTransaction(
                          () -> {
                            String[] started = {run.start("invoice", "a"), run.start("shop", "b")};
                            run.side().correlate(new Message("billed").businessKey("a"));
                            run.side().signal("opened", NONE);
                            return started;
                          });
                  return run.at(ids);
                })
            .onlyInJava());
  }

  private static Case afterStart(
      String read, String process, BiFunction<Run, String, Object> calls) {
    return rolledBack(
        "start, " + read,
        run -> () -> calls.apply(run, run.side().start(process, "key", Map.of("n", 7L))));
  }

  private static Case afterChange(String name, BiFunction<Run, OpenTask, Object> calls) {
    return rolledBack(
        name,
        run -> {
          OpenTask task = run.task(run.start("plain"));
          return () -> calls.apply(run, task);
        });
  }

  private static Case afterMessageToBoth(int read) {
    return rolledBack(
            "message to two instances, the tasks of number " + read,
            run -> {
              String[] ids = {run.start("order"), run.start("order")};
              return () ->
                  List.of(
                      send(run, new Message("paid").businessKey("key").toAll()), run.at(ids[read]));
            })
        .refused(AFTER_COMMIT);
  }

  /// Runs `prepare`, and then its result in a transaction.
  private static Case rolledBack(String name, Function<Run, Supplier<Object>> prepare) {
    return new Case(
            "in a transaction after a " + name,
            run -> {
              Supplier<Object> work = prepare.apply(run);
              return run.transaction()
                  .execute(
                      status -> {
                        status.setRollbackOnly();
                        return work.get();
                      });
            })
        .onlyInJava();
  }
}
