package io.skep.camunda7.identity;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.services.UserGroups;
import java.sql.Connection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// The tables of users, groups and memberships. These are the engine's `ACT_ID_` tables if the
/// database has them, or else tables with the same columns that start with `skep_id_`. Its users
/// are not users of the cluster. Thread-safe.
///
/// Statements take part in the caller's transaction. They name a table as `{user}`.
public final class Directory {
  private static final Logger LOG = LoggerFactory.getLogger(Directory.class);
  private static final String OWN = "skep_id_";
  private static final Pattern TABLE = Pattern.compile("\\{(\\w+)}");
  private static final List<String> TABLES = List.of("user", "group", "membership");
  private static final List<String> SCHEMA =
      List.of(
          "create table {user} (id_ varchar(64) not null primary key, rev_ integer, first_ varchar(255), last_ varchar(255), email_ varchar(255), pwd_ varchar(255), salt_ varchar(255), lock_exp_time_ timestamp null, attempts_ integer)",
          "create table {group} (id_ varchar(64) not null primary key, rev_ integer, name_ varchar(255), type_ varchar(255))",
          "create table {membership} (user_id_ varchar(64) not null, group_id_ varchar(64) not null, primary key (user_id_, group_id_))");

  private record Tables(DataSource dataSource, String prefix) {
    JdbcTemplate jdbc() {
      return new JdbcTemplate(dataSource);
    }

    String sql(String statement) {
      return TABLE
          .matcher(statement)
          .replaceAll(
              name ->
                  Matcher.quoteReplacement(
                      prefix
                          + (prefix.equals(OWN)
                              ? name.group(1)
                              : name.group(1).toUpperCase(Locale.ROOT))));
    }

    /// Also commits if the pool's connections do not do so themselves.
    <T> T inTransaction(Supplier<T> work) {
      if (TransactionSynchronizationManager.isActualTransactionActive()
          && TransactionSynchronizationManager.hasResource(dataSource)) return work.get();
      var own = new TransactionTemplate(new DataSourceTransactionManager(dataSource));
      return Objects.requireNonNull(own.execute(status -> work.get()));
    }

    boolean exist() {
      // A database that cannot be reached is not a missing table.
      jdbc().execute((Connection each) -> each.getAutoCommit());
      try {
        for (String table : TABLES)
          jdbc().queryForList(sql("select * from {" + table + "} where 1 = 0"));
        return true;
      } catch (DataAccessException e) {
        return false;
      }
    }

    void create() {
      String product =
          String.valueOf(
              jdbc().execute((Connection each) -> each.getMetaData().getDatabaseProductName()));
      boolean isSqlServer = product.contains("SQL Server");
      for (String statement : SCHEMA) {
        String typed =
            sql(
                isSqlServer
                    ? statement.replace("varchar", "nvarchar").replace("timestamp", "datetime2")
                    : statement);
        try {
          inTransaction(() -> jdbc().update(typed));
        } catch (DataAccessException e) {
          // Another replica may be creating the same table. If not, the first use says what to do.
          LOG.debug("Cannot run: {}", typed, e);
        }
      }
    }
  }

  private final @Nullable Tables tables;
  private final String advice;

  private Directory(@Nullable Tables tables, String advice) {
    this.tables = tables;
    this.advice = advice;
  }

  /// Finds or creates the tables. If that is impossible, each use of the directory throws an
  /// `UnsupportedCallException` that says why.
  public static Directory open(ApplicationContext context, EngineApi api) {
    for (String name :
        context.getBeanNamesForType(api.type("engine.impl.cfg.ProcessEnginePlugin"), true, false))
      if ((name + context.getType(name)).matches("(?i).*(identityProvider|ldap|keycloak).*"))
        return new Directory(
            null,
            "The plugin '%s' provided them. Ask that provider directly, and declare a bean of the type %s."
                .formatted(name, UserGroups.class.getName()));
    Binder binder = Binder.get(context.getEnvironment());
    String vendor = api.vendor().propertyPrefix().replace(".bpm.", "");
    DataSource primary = context.getBeanProvider(DataSource.class).getIfUnique();
    String engineBean = vendor + "BpmDataSource";
    DataSource ofEngine =
        context.containsBean(engineBean) ? context.getBean(engineBean, DataSource.class) : primary;
    String prefix =
        binder.bind(vendor + ".bpm.database.table-prefix", String.class).orElseGet(() -> "");
    if (ofEngine != null && new Tables(ofEngine, prefix + "ACT_ID_").exist())
      return new Directory(new Tables(ofEngine, prefix + "ACT_ID_"), "");
    if (primary == null)
      return new Directory(
          null, "They are stored in the application's database. Add a DataSource.");
    var own = new Tables(primary, OWN);
    boolean creates =
        binder.bind("skep.transactions.create-tables", Boolean.class).orElseGet(() -> true);
    if (creates && !own.exist()) own.create();
    if (own.exist()) return new Directory(own, "");
    return new Directory(
        null,
        "Create these tables, and restart the application: " + own.sql(String.join("; ", SCHEMA)));
  }

  boolean isAvailable() {
    return tables != null;
  }

  private Tables tables() {
    if (tables != null) return tables;
    throw new UnsupportedCallException("Using users and groups without their tables", advice);
  }

  boolean hasEngineTables() {
    return !tables().prefix().equals(OWN);
  }

  <T> T inTransaction(Supplier<T> work) {
    return tables().inTransaction(work);
  }

  /// Returns the number of changed rows.
  int update(String statement, @Nullable Object... values) {
    return inTransaction(() -> tables().jdbc().update(tables().sql(statement), values));
  }

  /// Returns rows whose column names ignore case.
  List<Map<String, Object>> rows(String statement, Object... values) {
    return tables().jdbc().queryForList(tables().sql(statement), values);
  }

  /// Returns the IDs of a user's groups.
  public List<String> groupsOf(String userId) {
    String statement = tables().sql("select group_id_ from {membership} where user_id_ = ?");
    return tables().jdbc().queryForList(statement, String.class, userId);
  }
}
