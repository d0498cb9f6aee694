<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.raftd</groupId>
    <artifactId>raftd-parent</artifactId>
    <version>0.1.0</version>
  </parent>
  <artifactId>raftctl</artifactId>
  <name>raftctl</name>
  <description>The command line: talks to a cluster, or to a stopped node&apos;s data directory</description>

  <properties>
    <!-- This module has many short tests that spend most of their time waiting. -->
    <test.forks>3</test.forks>
    <test.jvm.compilers>-XX:TieredStopAtLevel=1</test.jvm.compilers>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.raftd</groupId>
      <artifactId>common</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.raftd</groupId>
      <artifactId>raftd</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <!-- The compiler needs these annotations to read gson's classes. They are not needed at run time. -->
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
      <version>${errorprone.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <!-- Only the shell and the dashboard may load JLine. -->
      <groupId>org.jline</groupId>
      <artifactId>jline</artifactId>
    </dependency>
    <dependency>
      <!-- Only the dashboard uses Lanterna. It is under the LGPL, so it stays a separate, replaceable jar. -->
      <groupId>com.googlecode.lanterna</groupId>
      <artifactId>lanterna</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- The scripts that "raftctl completion" prints. -->
        <directory>../completions</directory>
        <targetPath>io/raftctl/shell</targetPath>
        <includes>
          <include>*raftctl*</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- Cleaning keeps the published jars, which running programs may use, but removes the link that marks a
             complete build. -->
        <artifactId>maven-clean-plugin</artifactId>
        <configuration>
          <excludeDefaultDirectories>true</excludeDefaultDirectories>
          <filesets>
            <fileset>
              <directory>${project.build.directory}</directory>
              <excludes>
                <exclude>run/**</exclude>
              </excludes>
            </fileset>
          </filesets>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- Each program gets only the jars that it needs. At every start, protobuf searches for a class that
               does not exist, and the JVM opens every jar for that search. -->
          <execution>
            <id>raftd-classpath</id>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>HdrHistogram,jline,lanterna</excludeArtifactIds>
              <outputProperty>raftd.classpath</outputProperty>
            </configuration>
          </execution>
          <execution>
            <id>raftctl-classpath</id>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>io.netty,org.tomlj,org.slf4j,ch.qos.logback</excludeGroupIds>
              <outputProperty>raftctl.classpath</outputProperty>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>publish</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${project.basedir}/src/build/publish</executable>
              <arguments>
                <argument>${raftd.classpath}</argument>
                <argument>${project.build.directory}/${project.build.finalName}.jar:${raftctl.classpath}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- The launcher normally sets this property. Tests need it for verbs that they run in their own JVM. -->
            <raftctl.daemon>${project.basedir}/../raftd/bin/raftd</raftctl.daemon>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>upgrade</id>
      <properties>
        <!-- Each test starts up to nine daemons. -->
        <test.forks>1</test.forks>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <systemPropertyVariables>
                <upgrade.from>${upgrade.from}</upgrade.from>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
