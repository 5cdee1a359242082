<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.skep</groupId>
    <artifactId>skep-parent</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>adapters-sbe</artifactId>
  <name>Skep :: adapters-sbe</name>
  <description>Command API, 26501</description>

  <dependencies>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>ports-in</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>crypto</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>threads</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>domain</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>harness</artifactId>
      <type>test-jar</type>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>generate-codecs</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- In a JVM of its own: the options are system properties, which the plugins of other modules reset. -->
                <java classname="uk.co.real_logic.sbe.SbeTool" classpathref="maven.plugin.classpath" fork="true" failonerror="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <sysproperty key="sbe.output.dir" value="${project.build.directory}/sbe"/>
                  <sysproperty key="sbe.validation.stop.on.error" value="true"/>
                  <sysproperty key="sbe.validation.suppress.output" value="true"/>
                  <sysproperty key="sbe.decode.unknown.enum.values" value="true"/>
                  <sysproperty key="sbe.java.generate.interfaces" value="true"/>
                  <arg value="${project.basedir}/src/main/sbe/command-api.xml"/>
                </java>
                <!-- The generator rewrites every file. Copying only those that differ keeps Maven from compiling them again. -->
                <copy todir="${project.build.directory}/generated-sources/sbe" overwrite="true">
                  <fileset dir="${project.build.directory}/sbe">
                    <different targetdir="${project.build.directory}/generated-sources/sbe"/>
                  </fileset>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
        <dependencies>
          <dependency>
            <groupId>uk.co.real-logic</groupId>
            <artifactId>sbe-tool</artifactId>
            <version>${sbe.version}</version>
          </dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${project.build.directory}/generated-sources/sbe</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <path>
              <groupId>com.google.dagger</groupId>
              <artifactId>dagger-compiler</artifactId>
              <version>${dagger.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
