<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.skep</groupId>
    <artifactId>skep-parent</artifactId>
    <version>0.5.0-SNAPSHOT</version>
  </parent>
  <artifactId>bootstrap</artifactId>
  <name>Skep :: bootstrap</name>
  <description>main, wiring, the executable jar</description>

  <properties>
    <skipTraining>false</skipTraining>
    <!-- Little else can be built at the same time, and ArchitectureTest takes longer than all other tests together. -->
    <forkCount>2</forkCount>
    <!-- The toolchain's. -->
    <java25>java</java25>
    <!-- bin/build has another one. -->
    <skep.jar>${project.build.directory}/skep.jar</skep.jar>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>partition</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>gateway</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-sbe</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-backup</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-documents</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-secrets</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-bpmn</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-export</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-access</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-rest</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-connectors</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-tracing</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>http-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-history</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>converter</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>devtools</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>console</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>load-generator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>adapters-config</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>domain</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>ports-out</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>cli</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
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
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${skep.jar}</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <!-- The JVM keeps the directory of the jar's files in memory, so that it holds none that nobody asks for. -->
              <artifactSet>
                <excludes>
                  <!-- Metrics in protobuf: a thousand. -->
                  <exclude>io.prometheus:prometheus-metrics-exposition-formats</exclude>
                  <!-- Annotations, which ratis-thirdparty-misc has as well. -->
                  <exclude>com.google.android:annotations</exclude>
                  <exclude>org.jspecify:jspecify</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <!-- adapters-raft has classes of its own in their place. -->
                <filter>
                  <artifact>org.apache.ratis:ratis-common</artifact>
                  <excludes>
                    <exclude>org/apache/ratis/util/AwaitForSignal.class</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>org.apache.ratis:ratis-grpc</artifact>
                  <excludes>
                    <exclude>org/apache/ratis/grpc/util/ResponseNotifyClientInterceptor*.class</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>org.apache.ratis:ratis-server</artifact>
                  <excludes>
                    <exclude>org/apache/ratis/server/impl/DivisionPropertiesImpl.class</exclude>
                  </excludes>
                </filter>
                <!-- This module has it, compiled so that the JVM's cache takes it. -->
                <filter>
                  <artifact>javax.inject:javax.inject</artifact>
                  <excludes>
                    <exclude>javax/inject/Provider.class</exclude>
                  </excludes>
                </filter>
                <!-- Whoever looks for drivers would load it, and its messages are read in English. -->
                <filter>
                  <artifact>org.postgresql:postgresql</artifact>
                  <excludes>
                    <exclude>META-INF/services/java.sql.Driver</exclude>
                    <exclude>org/postgresql/osgi/**</exclude>
                    <exclude>org/postgresql/translation/**</exclude>
                  </excludes>
                </filter>
                <!-- Skep is no client, and has a transport of its own. -->
                <filter>
                  <artifact>io.modelcontextprotocol.sdk:*</artifact>
                  <excludes>
                    <exclude>io/modelcontextprotocol/client/**</exclude>
                    <exclude>io/modelcontextprotocol/modern/**</exclude>
                    <exclude>io/modelcontextprotocol/server/transport/**</exclude>
                    <!-- It needs a library that is left out. -->
                    <exclude>io/modelcontextprotocol/json/schema/jackson2/**</exclude>
                    <exclude>META-INF/services/*JsonSchemaValidatorSupplier</exclude>
                    <exclude>OSGI-INF/**</exclude>
                  </excludes>
                </filter>
                <!-- Skep sends spans only, and names its senders itself. -->
                <filter>
                  <artifact>io.opentelemetry:*</artifact>
                  <excludes>
                    <exclude>io/opentelemetry/sdk/logs/**</exclude>
                    <exclude>io/opentelemetry/sdk/metrics/**</exclude>
                    <exclude>io/opentelemetry/exporter/otlp/http/logs/**</exclude>
                    <exclude>io/opentelemetry/exporter/otlp/http/metrics/**</exclude>
                    <exclude>io/opentelemetry/exporter/otlp/logs/**</exclude>
                    <exclude>io/opentelemetry/exporter/otlp/metrics/**</exclude>
                    <exclude>io/opentelemetry/exporter/internal/otlp/logs/**</exclude>
                    <exclude>io/opentelemetry/exporter/internal/otlp/metrics/**</exclude>
                    <exclude>META-INF/services/**</exclude>
                  </excludes>
                </filter>
                <!-- Skep only sends mail, and creates the SMTP transport itself. META-INF/mailcap and the other service
                  files must stay: they name the classes that write a message. -->
                <filter>
                  <artifact>org.eclipse.angus:angus-mail</artifact>
                  <excludes>
                    <exclude>org/eclipse/angus/mail/iap/**</exclude>
                    <exclude>org/eclipse/angus/mail/imap/**</exclude>
                    <exclude>org/eclipse/angus/mail/pop3/**</exclude>
                    <exclude>org/eclipse/angus/mail/util/logging/**</exclude>
                    <exclude>META-INF/services/jakarta.mail.Provider</exclude>
                    <exclude>META-INF/gfprobe-provider.xml</exclude>
                    <exclude>META-INF/hk2-locator/**</exclude>
                  </excludes>
                </filter>
                <!-- The rest is for Google's own services. -->
                <filter>
                  <artifact>com.google.api.grpc:proto-google-common-protos</artifact>
                  <includes>
                    <include>com/google/rpc/**</include>
                    <include>META-INF/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/INDEX.LIST</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <!-- Each of them has some, and one jar has room for one. -->
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/DEPENDENCIES</exclude>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>module-info.class</exclude>
                    <exclude>**/*.proto</exclude>
                    <!-- NOTICE and THIRD-PARTY have their texts. -->
                    <exclude>META-INF/*LICENSE*</exclude>
                    <exclude>META-INF/NOTICE*</exclude>
                    <exclude>META-INF/license*/**</exclude>
                    <exclude>LICENSE*</exclude>
                    <exclude>NOTICE*</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <!-- All of Ratis' jars have the same. -->
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>ratis-version.properties</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${project.build.directory}/licenses/LICENSE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/NOTICE</resource>
                  <file>${project.build.directory}/licenses/NOTICE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/THIRD-PARTY</resource>
                  <file>${project.build.directory}/licenses/THIRD-PARTY</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>io.skep.bootstrap.Main</mainClass>
                  <manifestEntries>
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    <!-- Agrona reads and writes buffers with it. -->
                    <Add-Opens>java.base/jdk.internal.misc</Add-Opens>
                    <Multi-Release>true</Multi-Release>
                    <Implementation-Title>Skep</Implementation-Title>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Lists the bundled libraries with their licence texts, and fails on a licence that is not allowed. -->
            <id>licenses</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java25}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>${project.basedir}/../packaging/licenses/Licenses.java</argument>
                <argument>${project.basedir}/..</argument>
                <argument>${project.build.directory}/licenses</argument>
                <classpath/>
                <!-- What the artifactSet above excludes. -->
                <argument>io.prometheus:prometheus-metrics-exposition-formats</argument>
                <argument>com.google.android:annotations</argument>
                <argument>org.jspecify:jspecify</argument>
              </arguments>
            </configuration>
          </execution>
          <!-- The JVM's startup caches cut a broker's start to a third. The slow tests start many brokers, so -Pslow creates the
            caches here. Other builds leave that to the first broker. -->
          <execution>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${skipTraining}</skip>
              <!-- Not java: Maven may run on the right JDK while the PATH has another one. -->
              <executable>${project.basedir}/../bin/train</executable>
              <quietLogs>true</quietLogs>
              <arguments>
                <argument>${training}</argument>
              </arguments>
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

  <profiles>
    <profile>
      <!-- Then there is no toolchain, and the PATH may have an older JDK. -->
      <id>maven-on-jdk-25</id>
      <activation>
        <jdk>[25,)</jdk>
      </activation>
      <properties>
        <java25>${java.home}/bin/java</java25>
      </properties>
    </profile>
    <profile>
      <!-- bin/train is a shell script, as is bin/skep, which is all that uses what it makes. -->
      <id>without-shell</id>
      <activation>
        <os>
          <family>windows</family>
        </os>
      </activation>
      <properties>
        <skipTraining>true</skipTraining>
      </properties>
    </profile>
    <profile>
      <!-- For packaging/release. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <projectType>application</projectType>
                  <outputFormat>json</outputFormat>
                  <includeProvidedScope>false</includeProvidedScope>
                  <skipNotDeployed>false</skipNotDeployed>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
