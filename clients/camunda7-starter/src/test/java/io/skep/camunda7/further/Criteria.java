package io.skep.camunda7.further;

import io.skep.camunda7.api.UnsupportedCallException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.query.Query;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// Gives each criterion of each query an empty, an unknown or an extreme value, which must select
/// all results or none, or be refused.
@SuppressWarnings("JavaUtilDate") // The engine's API has this type.
final class Criteria {
  static final String UNSUPPORTED = "unsupported";

  private static final Map<Class<?>, List<Object>> ARGUMENTS =
      Map.of(
          String.class, List.of("unknown"),
          String[].class, List.of(new String[0], new String[] {"unknown"}),
          Set.class, List.of(Set.of(), Set.of("unknown")),
          List.class, List.of(List.of(), List.of("unknown")),
          Integer.class, List.of(99),
          Date.class, List.of(new Date(0), new Date(4_000_000_000_000L)));

  private Criteria() {}

  /// Returns the outcome of each call, by its description.
  static Map<String, String> outcomes(ProcessEngine engine) {
    var history = engine.getHistoryService();
    var repository = engine.getRepositoryService();
    List<Supplier<Query<?, ?>>> queries =
        List.of(
            history::createHistoricProcessInstanceQuery,
            history::createHistoricActivityInstanceQuery,
            history::createHistoricVariableInstanceQuery,
            history::createHistoricTaskInstanceQuery,
            history::createHistoricIncidentQuery,
            history::createHistoricDecisionInstanceQuery,
            repository::createProcessDefinitionQuery,
            repository::createDecisionDefinitionQuery,
            repository::createDeploymentQuery,
            engine.getIdentityService()::createUserQuery,
            engine.getIdentityService()::createGroupQuery,
            engine.getManagementService()::createJobQuery,
            engine.getExternalTaskService()::createExternalTaskQuery);
    var outcomes = new TreeMap<String, String>();
    for (Supplier<Query<?, ?>> query : queries) addOutcomes(query, outcomes);
    return outcomes;
  }

  private static void addOutcomes(Supplier<Query<?, ?>> query, Map<String, String> outcomes) {
    Class<?> type =
        ClassUtils.getAllInterfacesAsSet(query.get()).stream()
            .filter(each -> each != Query.class && Query.class.isAssignableFrom(each))
            .findFirst()
            .orElseThrow();
    long total = query.get().count();
    if (total == 0) throw new AssertionError("No results of " + type);
    for (Method method : type.getDeclaredMethods()) {
      if (method.getReturnType() != type || method.getParameterCount() != 1) continue;
      for (Object argument : ARGUMENTS.getOrDefault(method.getParameterTypes()[0], List.of()))
        outcomes.put(
            "%s.%s%s"
                .formatted(
                    type.getSimpleName(),
                    method.getName(),
                    Arrays.deepToString(new Object[] {argument})),
            outcome(query.get(), method, argument, total));
    }
  }

  private static String outcome(Query<?, ?> query, Method method, Object argument, long total) {
    try {
      ReflectionUtils.invokeMethod(method, query, argument);
      long count = query.count();
      return count == total ? "all" : count == 0 ? "none" : Long.toString(count);
    } catch (UnsupportedCallException e) {
      return UNSUPPORTED;
    } catch (ProcessEngineException e) {
      return "refused";
    }
  }
}
