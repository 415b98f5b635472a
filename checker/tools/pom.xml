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
    <!-- StabilityTest resolves the studies' uses of it. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>jqwik</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
