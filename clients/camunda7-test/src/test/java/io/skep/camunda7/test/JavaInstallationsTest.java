package io.skep.camunda7.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaInstallationsTest {
  @TempDir Path directory;

  private Path install(String name, String version) throws IOException {
    Path home = directory.toRealPath().resolve(name);
    Path program = Files.createFile(Files.createDirectories(home.resolve("bin")).resolve("java"));
    assertTrue(program.toFile().setExecutable(true));
    Files.writeString(home.resolve("release"), "OS_NAME=\"x\"\nJAVA_VERSION=\"" + version + "\"\n");
    return home;
  }

  @Test
  void shouldSkipOlderVersions() throws IOException {
    List<File> homes =
        List.of(
            install("old", "1.8.0_402").toFile(),
            install("lts", "21.0.4").toFile(),
            directory.resolve("missing").toFile(),
            install("mac/Contents/Home", "25").getParent().getParent().toFile());

    assertEquals(
        directory.toRealPath().resolve("mac/Contents/Home/bin/java"),
        JavaInstallations.first(homes, ""));
  }

  @Test
  void shouldSearchTheVariablesOfTheEnvironment() throws IOException {
    Path named = install("named", "25.0.1");
    Path onPath = install("path", "26");

    List<File> homes =
        JavaInstallations.candidates(
            Map.of("JAVA_HOME_25_X64", named.toString(), "PATH", onPath.resolve("bin").toString()));

    assertEquals(named, homes.get(1).toPath());
    assertEquals(onPath, homes.get(2).toPath().normalize());
  }

  @Test
  void shouldSayHowToNameAJavaInsteadOfIgnoringTheConfiguredOne() throws IOException {
    String home = install("lts", "21.0.4").toString();

    String message =
        assertThrows(IllegalStateException.class, () -> JavaInstallations.find(home)).getMessage();

    assertTrue(message.contains("Java 25") && message.contains(home), message);
    assertTrue(message.contains("SKEP_CAMUNDA7_TEST_JAVAHOME"), message);
  }
}
