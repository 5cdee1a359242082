package io.skep.camunda7.test;

import io.skep.spring.transaction.Outbox;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/// Gives one Spring context its own outbox and inbox, by renaming the tables in Skep's statements.
///
/// Contexts often share a database, with each other or with a running application. With shared
/// tables, they would send each other's commands to the wrong broker. The tables must still be in
/// that database, to take part in its transactions.
final class PrivateTables implements DestructionAwareBeanPostProcessor, PriorityOrdered {
  private static final Pattern NAME = Pattern.compile("\\bskep_");
  private static final Pattern CREATION = Pattern.compile("(?i)create table (\\w+)");
  private static final long DROP_TIMEOUT_MS = 2_000;

  private final String prefix = "skep" + UUID.randomUUID().toString().substring(0, 8) + "_";

  /// The tables that Skep has created, with their databases.
  private final Map<String, DataSource> tables = new ConcurrentHashMap<>();

  private interface Work {
    void run(Statement statement) throws SQLException;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof TransactionAwareDataSourceProxy outer) {
      // Transaction managers and the outbox bypass this proxy.
      DataSource target = outer.getTargetDataSource();
      if (target != null && !AopUtils.isAopProxy(target)) outer.setTargetDataSource(proxy(target));
      return bean;
    }
    return bean instanceof DataSource source ? proxy(source) : bean;
  }

  private DataSource proxy(DataSource source) {
    var factory = new ProxyFactory(source);
    // Beans can ask for the pool by its class.
    int modifiers = source.getClass().getModifiers();
    factory.setProxyTargetClass(Modifier.isPublic(modifiers) && !Modifier.isFinal(modifiers));
    factory.addAdvice(new Renaming(source));
    return (DataSource) factory.getProxy(source.getClass().getClassLoader());
  }

  /// Intercepts a data source, its connections, and Skep's plain statements.
  private final class Renaming implements MethodInterceptor {
    private final DataSource source;

    Renaming(DataSource source) {
      this.source = source;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
      Object[] arguments = call.getArguments();
      if (arguments.length > 0
          && arguments[0] instanceof String sql
          && NAME.matcher(sql).find()
          && isCalledBySkep()) arguments[0] = rename(sql);
      Object result = call.proceed();
      Class<?> type = call.getMethod().getReturnType();
      boolean runsSql = type == Connection.class || (type == Statement.class && isCalledBySkep());
      if (result == null || !runsSql) return result;
      var factory = new ProxyFactory(type, this);
      factory.setTarget(result);
      return factory.getProxy(PrivateTables.class.getClassLoader());
    }

    private String rename(String sql) {
      String renamed = NAME.matcher(sql).replaceAll(prefix);
      Matcher creation = CREATION.matcher(renamed);
      if (creation.find()) tables.put(creation.group(1), source);
      return renamed;
    }
  }

  /// The application's own statements stay as they are, such as a migration that creates the real
  /// tables. Its code can run below Skep's, so only the direct user of the template counts.
  private static boolean isCalledBySkep() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .map(StackWalker.StackFrame::getClassName)
                    .dropWhile(name -> !name.startsWith(JdbcTemplate.class.getName()))
                    .dropWhile(name -> name.startsWith("org.springframework."))
                    .findFirst())
        .filter(name -> name.startsWith("io.skep."))
        .isPresent();
  }

  /// Returns the IDs of the committed commands that have not been sent.
  Set<String> pendingCommands() {
    var ids = new HashSet<String>();
    String outbox = prefix + "outbox";
    run(
        outbox,
        statement -> {
          String sql = "select command_id from " + outbox + " where status = 'PENDING'";
          try (ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next()) ids.add(rows.getString(1));
          }
        });
    return ids;
  }

  void clear() {
    forEachTable("delete from ");
  }

  private void forEachTable(String sql) {
    for (String table : tables.keySet()) run(table, statement -> statement.execute(sql + table));
  }

  /// Uses a connection of its own, because the caller's transaction can see an older state.
  private void run(String table, Work work) {
    DataSource source = tables.get(table);
    if (source == null) return;
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      work.run(statement);
      if (!connection.getAutoCommit()) connection.commit();
    } catch (SQLException e) {
      throw new IllegalStateException("Cannot access the test's table " + table, e);
    }
  }

  @Override
  public boolean requiresDestruction(Object bean) {
    return bean instanceof Outbox;
  }

  /// Drops the tables. A database in a container has often stopped before a cached context closes,
  /// and the pool would then wait for it.
  @Override
  public void postProcessBeforeDestruction(Object outbox, String name) {
    var dropping = new Thread(() -> forEachTable("drop table "), "skep-test-tables");
    dropping.setDaemon(true);
    dropping.setUncaughtExceptionHandler(
        (thread, failure) ->
            LoggerFactory.getLogger(PrivateTables.class)
                .debug("Cannot drop the tables {}*", prefix, failure));
    dropping.start();
    try {
      dropping.join(DROP_TIMEOUT_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Another post-processor can depend on a data source, which must not be created before this one.
  @Override
  public int getOrder() {
    return Ordered.LOWEST_PRECEDENCE;
  }
}
