<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tern</groupId>
    <artifactId>tern</artifactId>
    <version>1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>examples</artifactId>
  <name>Tern examples</name>
  <description>Small protocols of others, each in Java and in TLA+</description>

  <dependencies>
    <!-- Explores them, and compares them with their specs. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>checker</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- Their schedules as parameters of properties. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>jqwik</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
