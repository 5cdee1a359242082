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
  <artifactId>skep-api</artifactId>
  <name>Skep :: api</name>
  <description>The Java client of the REST API, with records generated from openapi.yaml</description>

  <properties>
    <generatorPhase>generate-sources</generatorPhase>
    <!-- The Spring libraries use it in applications with Java 17 and Jackson 2.15. -->
    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The generator's parser fails on a path with a space and takes minutes for a URI, so it gets relative paths. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <phase>${generatorPhase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <property name="restDescription" relative="true" basedir="${user.dir}"
                          location="${project.basedir}/../../adapters/rest/src/main/resources/io/skep/adapter/rest/openapi.yaml"/>
                <property name="monitoringDescription" relative="true" basedir="${user.dir}"
                          location="${project.basedir}/src/main/openapi/monitoring.yaml"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.openapitools</groupId>
        <artifactId>openapi-generator-maven-plugin</artifactId>
        <version>7.27.0</version>
        <configuration>
          <generatorName>java</generatorName>
          <templateDirectory>${project.basedir}/src/main/templates</templateDirectory>
          <modelPackage>io.skep.api.model</modelPackage>
          <generateApis>false</generateApis>
          <generateSupportingFiles>false</generateSupportingFiles>
          <generateModelTests>false</generateModelTests>
          <generateModelDocumentation>false</generateModelDocumentation>
          <!-- After a change to the templates alone, delete target/generated-sources. -->
          <skipIfSpecIsUnchanged>true</skipIfSpecIsUnchanged>
          <!-- The record of a deleted schema must not remain. -->
          <cleanupOutput>true</cleanupOutput>
          <quiet>true</quiet>
        </configuration>
        <executions>
          <execution>
            <id>rest</id>
            <phase>${generatorPhase}</phase>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${restDescription}</inputSpec>
              <output>${project.build.directory}/generated-sources/rest</output>
            </configuration>
          </execution>
          <execution>
            <id>monitoring</id>
            <phase>${generatorPhase}</phase>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <inputSpec>${monitoringDescription}</inputSpec>
              <output>${project.build.directory}/generated-sources/monitoring</output>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- As in the parent: uses the records of an earlier build. -->
      <id>built</id>
      <properties>
        <generatorPhase>none</generatorPhase>
      </properties>
    </profile>
    <profile>
      <!-- For packaging/release. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <doclint>all,-missing</doclint>
                  <detectOfflineLinks>false</detectOfflineLinks>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
