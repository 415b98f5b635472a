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
  <artifactId>binding</artifactId>
  <name>Tern binding</name>
  <description>Any protocol as the commands see it: the interface, a user's class, and the shared reports</description>

  <dependencies>
    <!-- TLA+ values, TLC and trace formats; brings the engine and Jackson. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>tla</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
