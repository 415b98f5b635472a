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
  <artifactId>words</artifactId>
  <name>Tern words</name>
  <description>Explains traces of the kernel: steps, causes, diagrams, and the language for describing a state to search for</description>

  <dependencies>
    <!-- The protocol whose traces are explained. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>kernel</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- TLA+ values and trace formats. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>tla</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Test helpers that this module shares with the tests of other modules. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <id>shared</id>
            <goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>src/test/shared</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
