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
    <!-- Many short tests, not a few long ones; and most of them wait for something. -->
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
      <!-- The compiler reads them on gson's parser; programs do without. -->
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
      <!-- For the shell and the dashboard alone; nothing else may load it. -->
      <groupId>org.jline</groupId>
      <artifactId>jline</artifactId>
    </dependency>
    <dependency>
      <!-- For the dashboard alone. LGPL: it stays a jar of its own that anybody may replace. -->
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
        <!-- For raftctl completion. -->
        <directory>../completions</directory>
        <targetPath>io/raftctl/shell</targetPath>
        <includes>
          <include>*raftctl*</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- Running programs keep their copy, and a clean tree has no build. -->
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
          <!-- What each program runs on, and no more: protobuf looks at each start for a class that is in no jar, for
               which all of them are opened. -->
          <execution>
            <id>raftd-classpath</id>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>gson,HdrHistogram,jline,lanterna</excludeArtifactIds>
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
            <!-- As raftctl's launcher says it, for verbs that tests run in their own process. -->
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
        <!-- Each has up to nine daemons. -->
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
