<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.skep</groupId>
    <artifactId>skep-parent</artifactId>
    <version>0.7.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>benchmarks</artifactId>
  <name>Skep :: benchmarks</name>
  <description>How fast the parts are by themselves, by JMH. Not in the jar; testing/benchmarks/run runs them</description>

  <properties>
    <skipBenchmarks>true</skipBenchmarks>
    <benchmarks.java>java</benchmarks.java>
    <benchmarks.main>org.openjdk.jmh.Main</benchmarks.main>
    <benchmarks.arguments/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-sbe</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-bpmn</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>load-generator</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <phase>test-compile</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${skipBenchmarks}</skip>
              <executable>${benchmarks.java}</executable>
              <!-- As bin/skep and the jar's manifest say it; JMH hands them on to the JVMs that it starts. -->
              <commandlineArgs>--sun-misc-unsafe-memory-access=allow --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED
                -XX:+UseG1GC -cp %classpath ${benchmarks.main} ${benchmarks.arguments}</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
