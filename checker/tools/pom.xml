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
  <artifactId>tools</artifactId>
  <name>Tern tools</name>
  <description>For Tern's maintainers: coverage, mutation analysis, benchmarks and generated docs</description>

  <properties>
    <tests.compiler>${tests.long-compiler}</tests.compiler>
    <tests.classes>concurrent</tests.classes>
    <groups>${tests.rest}</groups>
  </properties>

  <dependencies>
    <!-- The command line, which loads these commands as services. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>checker</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- One style of the benchmarks. It stays off Tern's class path, which users' classes share. -->
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- StabilityTest resolves the studies' uses of it. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>jqwik</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>guava</id>
            <phase>compile</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeGroupIds>com.google.guava</includeGroupIds>
              <outputDirectory>${project.basedir}/../target/guava</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
