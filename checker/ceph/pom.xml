<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tern</groupId>
    <artifactId>tern</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ceph</artifactId>
  <name>Tern Ceph model</name>
  <description>The model of Ceph's protocol as the commands use it: model files, checks, searches, fuzzing, findings and explanations of traces</description>

  <properties>
    <tests.compiler>${tests.long-compiler}</tests.compiler>
    <tests.classes>concurrent</tests.classes>
    <groups>${tests.rest}</groups>
  </properties>

  <dependencies>
    <!-- Ceph's protocol. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>kernel</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- The interface to the commands; brings the engine and TLC. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>binding</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- The manifest, the findings and JSON reports. -->
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- Random behaviours of the spec and the kernel, for the replay properties. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>jqwik</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Repeated here to precede JUnit: the serial replay then runs first, while the module examples has the other core. -->
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The replay prints what it has covered, and the diagram of a failure. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><redirectTestOutputToFile>false</redirectTestOutputToFile></configuration>
      </plugin>
      <!-- The test fixtures of the kernel and the engine, and those that this module shares with cli. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>shared</id>
            <goals><goal>add-test-source</goal></goals>
            <configuration>
              <sources>
                <source>../../kernel/src/test/shared</source>
                <source>../engine/src/test/shared</source>
                <source>src/test/shared</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
