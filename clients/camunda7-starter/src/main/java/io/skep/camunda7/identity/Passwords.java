package io.skep.camunda7.identity;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.query.Values;
import java.lang.reflect.Field;
import java.sql.Timestamp;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.util.ReflectionUtils;

/// Hashes and checks passwords as the engine does by default, so that both can use its tables.
record Passwords(EngineApi api, Directory directory) {
  private static final String DIGEST = "engine.impl.digest.";
  private static final int MAX_ATTEMPTS = 10;

  private Object manager() {
    return api.create(
        DIGEST + "PasswordManager", api.create(DIGEST + "Sha512HashDigest"), List.of());
  }

  /// Gives a `UserEntity` the hash of its new password, if it has one.
  void hash(Object user) {
    // The entity has no getter for it.
    Field field = Objects.requireNonNull(ReflectionUtils.findField(user.getClass(), "newPassword"));
    ReflectionUtils.makeAccessible(field);
    if (!(ReflectionUtils.getField(field, user) instanceof String password)) return;
    Object salt = EngineApi.get(api.create(DIGEST + "Default16ByteSaltGenerator"), "generateSalt");
    EngineApi.call(user, "setSalt", salt);
    EngineApi.call(user, "setDbPassword", EngineApi.get(manager(), "encrypt", password + salt));
  }

  /// A wrong password locks the user for 3 seconds, twice as long with each further one up to a
  /// minute, and after ten until [#unlock].
  boolean check(String userId, String password) {
    List<Map<String, Object>> found = directory.rows("select * from {user} where id_ = ?", userId);
    if (found.isEmpty()) return false;
    Map<String, Object> user = found.get(0);
    int attempts = DirectorySearch.number(user, "attempts_");
    long nowMs = Values.nowMs(api);
    String locked = "select id_ from {user} where id_ = ? and lock_exp_time_ > ?";
    if (attempts >= MAX_ATTEMPTS || !directory.rows(locked, userId, new Timestamp(nowMs)).isEmpty())
      return false;
    String hash = DirectorySearch.text(user, "pwd_");
    String salted = password + Objects.requireNonNullElse(DirectorySearch.text(user, "salt_"), "");
    if (hash != null && (Boolean) EngineApi.get(manager(), "check", salted, hash)) {
      if (attempts > 0) unlock(userId);
      return true;
    }
    directory.update(
        "update {user} set attempts_ = coalesce(attempts_, 0) + 1, lock_exp_time_ = ? where id_ = ?",
        new Timestamp(nowMs + Math.min(3_000L << attempts, 60_000)),
        userId);
    return false;
  }

  void unlock(String userId) {
    directory.update(
        "update {user} set attempts_ = 0, lock_exp_time_ = null where id_ = ?", userId);
  }
}
