<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>tern</groupId>
    <artifactId>tern</artifactId>
    <version>1.0</version>
  </parent>
  <artifactId>checker</artifactId>
  <name>Tern checker</name>

  <properties>
    <!-- These tests run for minutes, and no other module can be built meanwhile. For InlineSmallCode, see checker/tern. -->
    <tests.compiler>-XX:InlineSmallCode=1000</tests.compiler>
    <tests.classes>concurrent</tests.classes>
  </properties>

  <dependencies>
    <!-- The processes of `tern run`. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>runtime</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- What is checked. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>kernel</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- What explores it. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>engine</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- The command line. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <!-- The manifest, NDJSON output, ITF traces. -->
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- What is said of it. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>words</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- What compares it with the spec. -->
    <dependency>
      <groupId>${project.groupId}</groupId>
      <artifactId>tla</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Systems and models that tests of several artifacts share. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <id>shared</id>
            <goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>engine/src/test/shared</source><source>words/src/test/shared</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The class path of `checker/tern`: target/lib beside the two target/classes. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <executions>
          <execution>
            <id>lib</id>
            <phase>compile</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>${project.groupId}</excludeGroupIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
