<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.raftd</groupId>
  <artifactId>raftd-parent</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>raftd-parent</name>
  <description>A Raft node daemon and its command line</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>common</module>
    <module>common/client</module>
    <module>raftd</module>
    <module>raftctl</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- A fixed timestamp makes the jars reproducible. -->
    <project.build.outputTimestamp>2026-11-01T00:00:00Z</project.build.outputTimestamp>

    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <errorprone.version>2.54.0</errorprone.version>
    <gson.version>2.15.0</gson.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <japicmp.version>1.1.0</japicmp.version>
    <jline.version>4.7.1</jline.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>6.1.3</junit.version>
    <lanterna.version>3.1.5</lanterna.version>
    <logback.version>1.6.10</logback.version>
    <netty.version>4.2.22.Final</netty.version>
    <nullaway.version>0.14.4</nullaway.version>
    <packager.version>0.21.0</packager.version>
    <palantir.version>2.103.0</palantir.version>
    <picocli.version>4.7.7</picocli.version>
    <protobuf.version>4.37.1</protobuf.version>
    <slf4j.version>2.0.20</slf4j.version>
    <tomlj.version>2.2.0</tomlj.version>
    <bcrypt.version>0.10.2</bcrypt.version>

    <!-- Several test JVMs run at once and leave no core for a concurrent collector. -->
    <test.jvm.flags>-ea -XX:+UseSerialGC -Dio.netty.leakDetection.level=paranoid --enable-native-access=ALL-UNNAMED</test.jvm.flags>
    <!-- The user's flags could name a second collector, and every JVM would announce them on stderr. -->
    <test.hidden.variables>JAVA_TOOL_OPTIONS,JDK_JAVA_OPTIONS,_JAVA_OPTIONS</test.hidden.variables>
    <module.forks>2</module.forks>
    <test.forks>${module.forks}</test.forks>
    <!-- With more clusters at once on two cores, nodes pause for seconds and lose their leaders. -->
    <process.forks>2</process.forks>
    <!-- In a short run, the optimizing compiler costs more than it saves. -->
    <test.jvm.compilers>-XX:TieredStopAtLevel=1</test.jvm.compilers>
    <process.jvm.compilers>${test.jvm.compilers}</process.jvm.compilers>
    <!-- A module's choice for the suite "slow" and for -Dtest. The long proofs get all compilers. -->
    <module.compilers/>
    <!-- A daemon of a test runs for only seconds. These flags save a third of its CPU time: it has no optimizing
         compiler, compiles only hot code and nothing in advance, and does not relocate its start-up cache. -->
    <test.daemon.flags>-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=10 -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining -XX:ArchiveRelocationMode=0</test.daemon.flags>
    <!-- A test that hangs fails with a stack trace. -->
    <test.timeout>5m</test.timeout>
    <!-- Whether the tests with the tag "sampled" try only some of their cases. -->
    <test.sampled>true</test.sampled>
    <!-- With -DskipChecks, the build makes only the programs. -->
    <skipChecks>false</skipChecks>
    <maven.test.skip>${skipChecks}</maven.test.skip>
    <!-- Where the suite "upgrade" keeps the build of the last release. -->
    <released>${maven.multiModuleProjectDirectory}/target/released</released>
    <!-- The tags of the proofs that are suites of their own. -->
    <long.proofs>etcd|gate|load|monitoring|mutants|packages|sizes|soak|upgrade</long.proofs>
    <!-- mvn test runs the unit tests (*Test) without the tag "slow". mvn verify adds the tests with real processes
         (*IT) that have the tag "smoke". The suite "slow" runs all that mvn test leaves out. -->
    <unit.tags>!(slow | ${long.proofs})</unit.tags>
    <process.tags>smoke &amp; !(${long.proofs})</process.tags>
    <!-- The profile "coverage" puts its agent here. -->
    <argLine/>
    <!-- Reasons for the disabled checks:
         OperatorPrecedence: every reader knows that && binds more tightly than ||.
         ArrayRecordComponent: records only pass byte arrays along, and never compare them.
         FutureReturnValueIgnored: Netty reports failures to the channel's handlers.
         MixedMutabilityReturnType: callers only read the collections that they get.
         InlineFormatString: a script of many lines is easier to read under a name. -->
    <errorprone.flags>
      -XepExcludedPaths:.*/generated-sources/.*
      -Xep:NullAway:ERROR
      -Xep:OperatorPrecedence:OFF
      -Xep:ArrayRecordComponent:OFF
      -Xep:FutureReturnValueIgnored:OFF
      -Xep:MixedMutabilityReturnType:OFF
      -Xep:InlineFormatString:OFF
      -XepOpt:NullAway:AnnotatedPackages=io.raftd,io.raftctl
      -XepOpt:NullAway:UnannotatedSubPackages=io.raftd.protocol.wire,io.raftd.transport.wire
      -XepOpt:NullAway:HandleTestAssertionLibraries=true
      -XepOpt:NullAway:CustomInitializerAnnotations=org.openjdk.jmh.annotations.Setup
      -XepOpt:NullAway:ExcludedFieldAnnotations=${injected.fields}
    </errorprone.flags>
    <!-- JUnit initializes the fields that have this annotation. -->
    <injected.fields>org.junit.jupiter.api.io.TempDir</injected.fields>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>${gson.version}</version>
        <exclusions>
          <!-- Only the compiler needs these annotations. -->
          <exclusion>
            <groupId>com.google.errorprone</groupId>
            <artifactId>error_prone_annotations</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>com.googlecode.lanterna</groupId>
        <artifactId>lanterna</artifactId>
        <version>${lanterna.version}</version>
      </dependency>
      <dependency>
        <groupId>at.favre.lib</groupId>
        <artifactId>bcrypt</artifactId>
        <version>${bcrypt.version}</version>
      </dependency>
      <dependency>
        <groupId>org.tomlj</groupId>
        <artifactId>tomlj</artifactId>
        <version>${tomlj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.12</version>
          <configuration>
            <protoc>${protobuf.version}</protoc>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>generate</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <proc>none</proc>
            <compilerArgs>
              <!-- Without this, the first string concatenation costs 20 ms at run time, and each new form adds
                   more. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <!-- Gives the client its own copy of protobuf, because generated code refuses an application's older one. -->
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <configuration>
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <artifactSet>
              <includes>
                <include>io.raftd:common</include>
                <include>com.google.protobuf:protobuf-java</include>
              </includes>
            </artifactSet>
            <filters>
              <filter>
                <artifact>com.google.protobuf:protobuf-java</artifact>
                <includes>
                  <include>**/*.class</include>
                </includes>
              </filter>
            </filters>
            <relocations>
              <relocation>
                <pattern>com.google.protobuf</pattern>
                <shadedPattern>io.raftd.shaded.protobuf</shadedPattern>
              </relocation>
            </relocations>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>shade</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <forkCount>${test.forks}</forkCount>
            <groups>${unit.tags}</groups>
            <systemPropertyVariables>
              <test.sampled>${test.sampled}</test.sampled>
            </systemPropertyVariables>
            <argLine>@{argLine} ${test.jvm.flags} ${test.jvm.compilers}</argLine>
            <excludedEnvironmentVariables>${test.hidden.variables}</excludedEnvironmentVariables>
            <properties>
              <configurationParameters>junit.jupiter.execution.timeout.default=${test.timeout}</configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <forkCount>${process.forks}</forkCount>
            <!-- The manual's examples take longest, and so must not come last. -->
            <runOrder>alphabetical</runOrder>
            <groups>${process.tags}</groups>
            <systemPropertyVariables>
              <test.daemon.flags>${test.daemon.flags}</test.daemon.flags>
            </systemPropertyVariables>
            <argLine>@{argLine} ${test.jvm.flags} ${process.jvm.compilers}</argLine>
            <excludedEnvironmentVariables>${test.hidden.variables}</excludedEnvironmentVariables>
            <properties>
              <configurationParameters>junit.jupiter.execution.timeout.default=${test.timeout}</configurationParameters>
            </properties>
            <environmentVariables>
              <RAFTD_JAVA_OPTS>${test.daemon.flags} -Xmx512m</RAFTD_JAVA_OPTS>
              <!-- Tests must not find the user's contexts or an installed node. -->
              <RAFTCTL_CONFIG>/dev/null</RAFTCTL_CONFIG>
              <RAFTCTL_CONTEXT>none</RAFTCTL_CONTEXT>
              <RAFTCTL_NODE_FILES>/dev/null</RAFTCTL_NODE_FILES>
            </environmentVariables>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/**/*.java</include>
                <include>bench/src/**/*.java</include>
              </includes>
              <palantirJavaFormat>
                <version>${palantir.version}</version>
                <!-- This style wraps at 100 columns. -->
                <style>AOSP</style>
                <formatJavadoc>true</formatJavadoc>
              </palantirJavaFormat>
              <importOrder>
                <order>\#,</order>
              </importOrder>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>tools</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[${maven.compiler.release},)</version>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The version stands in .mvn/maven.config. An installed pom must have its value. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <configuration>
          <flattenMode>resolveCiFriendliesOnly</flattenMode>
          <updatePomFile>true</updatePomFile>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions>
          <execution>
            <phase>verify</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- raftctl/bench/run builds this, because the benchmarks need the client library. -->
      <id>bench</id>
      <modules>
        <module>raftctl/bench</module>
      </modules>
    </profile>
    <profile>
      <!-- Writes the bill of materials, which the same profile of raftctl puts beside the packages. -->
      <id>dist</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <inherited>false</inherited>
            <configuration>
              <projectType>application</projectType>
              <outputFormat>json</outputFormat>
              <includeProvidedScope>false</includeProvidedScope>
              <excludeArtifactId>raftd-client</excludeArtifactId>
              <skipAttach>true</skipAttach>
            </configuration>
            <executions>
              <execution>
                <phase>package</phase>
                <goals>
                  <goal>makeAggregateBom</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn test -Dtest=CLASS compiles only the changed files, and runs one class of unit tests. -->
      <id>named-unit-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
        <unit.tags>!(${long.proofs})</unit.tags>
        <test.sampled>false</test.sampled>
        <test.jvm.compilers>${module.compilers}</test.jvm.compilers>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- The users of a changed file keep their old classes. Without its list of sources, the next ordinary
                 build compiles everything. -->
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>partly-compiled</id>
                <phase>initialize</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets combine.self="override">
                    <fileset>
                      <directory>${project.build.directory}/maven-status</directory>
                      <includes>
                        <include>**/inputFiles.lst</include>
                      </includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn verify -Dit.test=CLASS runs one class of tests with real processes. -->
      <id>named-process-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
        <process.tags>!(${long.proofs})</process.tags>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>true</skipTests>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn verify -Dsuite=TAG runs only the tests with that tag. See raftd/docs/long-tests.md. -->
      <id>suite</id>
      <activation>
        <property>
          <name>suite</name>
        </property>
      </activation>
      <properties>
        <unit.tags>${suite}</unit.tags>
        <process.tags>${suite}</process.tags>
        <test.sampled>false</test.sampled>
        <test.jvm.compilers/>
        <!-- A long proof needs the machine for itself. -->
        <test.forks>1</test.forks>
        <process.forks>1</process.forks>
        <test.timeout>30m</test.timeout>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>known-suite</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireProperty>
                      <property>suite</property>
                      <regex>slow|${long.proofs}</regex>
                      <regexMessage>'${suite}' is not a suite; use slow|${long.proofs}</regexMessage>
                    </requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The suite "slow" is all that mvn test leaves out, except the long proofs. -->
      <id>slow-suite</id>
      <activation>
        <property>
          <name>suite</name>
          <value>slow</value>
        </property>
      </activation>
      <properties>
        <unit.tags>(slow | sampled) &amp; !(${long.proofs})</unit.tags>
        <process.tags>!(${long.proofs})</process.tags>
        <test.jvm.compilers>${module.compilers}</test.jvm.compilers>
        <process.jvm.compilers>-XX:TieredStopAtLevel=1</process.jvm.compilers>
        <test.forks>${module.forks}</test.forks>
        <process.forks>2</process.forks>
        <test.timeout>10m</test.timeout>
      </properties>
    </profile>
    <profile>
      <!-- mvn verify -Pcoverage writes a report on each module to target/site/jacoco. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <configuration>
              <excludes>
                <exclude>**/wire/*</exclude>
              </excludes>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Adds the linters to any build. .ci/lint runs them without the tests. -->
      <id>lint</id>
      <properties>
        <!-- A warning fails the compilation. Set this to false on the command line to list all warnings. -->
        <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
      </properties>
      <build>
        <plugins>
          <plugin>
            <!-- The linters run in the compiler, so they would not see classes that another build has left. -->
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <id>unchecked-classes</id>
                <phase>initialize</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets combine.self="override">
                    <fileset>
                      <directory>${project.build.directory}</directory>
                      <includes>
                        <include>*classes/**</include>
                      </includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <showWarnings>true</showWarnings>
              <compilerArgs combine.children="append">
                <!-- The project does not use Java serialization. Protobuf's generated code falls through, so that
                     check is left to Error Prone, which skips such code. -->
                <arg>-Xlint:all,-serial,-fallthrough</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xplugin:ErrorProne ${errorprone.flags}</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <dependencyConvergence/>
                    <requirePluginVersions>
                      <!-- Maven's default lifecycles name these plugins, but the project never runs them. -->
                      <unCheckedPluginList>org.apache.maven.plugins:maven-site-plugin,org.apache.maven.plugins:maven-deploy-plugin</unCheckedPluginList>
                    </requirePluginVersions>
                    <banDuplicatePomDependencyVersions/>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <phase>validate</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
