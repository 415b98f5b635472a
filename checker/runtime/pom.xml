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
  <artifactId>runtime</artifactId>
  <name>Tern runtime</name>
  <description>Runs the kernel in real servers: an embeddable node, and a host for a cluster on one machine</description>

  <dependencies>
    <!-- Implements every protocol step. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>kernel</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
