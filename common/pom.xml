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
  <artifactId>common</artifactId>
  <name>common</name>
  <description>The client wire format and the client that speaks it</description>

  <dependencies>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Checks that programs written for the released client library still compile and run. -->
      <id>upgrade</id>
      <build>
        <plugins>
          <plugin>
            <groupId>com.github.siom79.japicmp</groupId>
            <artifactId>japicmp-maven-plugin</artifactId>
            <version>0.27.0</version>
            <configuration>
              <oldVersion>
                <file>
                  <path>${upgrade.client}</path>
                </file>
              </oldVersion>
              <newVersion>
                <file>
                  <path>${project.build.directory}/${project.build.finalName}.jar</path>
                </file>
              </newVersion>
              <parameter>
                <accessModifier>public</accessModifier>
                <onlyModified>true</onlyModified>
                <ignoreMissingClasses>true</ignoreMissingClasses>
                <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
              </parameter>
            </configuration>
            <executions>
              <execution>
                <id>client</id>
                <phase>verify</phase>
                <goals>
                  <goal>cmp</goal>
                </goals>
                <configuration>
                  <parameter>
                    <includes>
                      <include>io.raftd.client</include>
                      <include>io.raftd.protocol</include>
                    </includes>
                    <excludes>
                      <exclude>io.raftd.protocol.wire</exclude>
                      <!-- These records look public, but their enclosing interface was package-private. -->
                      <exclude>io.raftd.client.Step$Dial</exclude>
                      <exclude>io.raftd.client.Step$End</exclude>
                      <exclude>io.raftd.client.Step$Renew</exclude>
                      <exclude>io.raftd.client.Step$Send</exclude>
                      <exclude>io.raftd.client.Step$Wait</exclude>
                    </excludes>
                    <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
                  </parameter>
                </configuration>
              </execution>
              <execution>
                <!-- In the generated messages, each new field adds a method to an interface. That is compatible,
                     because only generated classes implement those interfaces. -->
                <id>messages</id>
                <phase>verify</phase>
                <goals>
                  <goal>cmp</goal>
                </goals>
                <configuration>
                  <parameter>
                    <includes>
                      <include>io.raftd.protocol.wire</include>
                    </includes>
                  </parameter>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
