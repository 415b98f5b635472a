<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>assignment</groupId>
  <artifactId>@name@</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <tern.jar>${project.basedir}/lib/tern-engine.jar</tern.jar>
    <!-- The tests stop at the first failure. -Dsurefire.skipAfterFailureCount=0 runs them all. -->
    <surefire.skipAfterFailureCount>1</surefire.skipAfterFailureCount>
  </properties>

  <dependencies>
    <!-- Tern is not on Maven Central, so the project has its own copy. -->
    <dependency>
      <groupId>tern</groupId>
      <artifactId>engine</artifactId>
      <version>@version@</version>
      <scope>system</scope>
      <systemPath>${tern.jar}</systemPath>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <!-- A project without tests must not look like a correct solution. -->
          <failIfNoTests>true</failIfNoTests>
          <trimStackTrace>true</trimStackTrace>
          <!-- Prints a failure only in the summary, and not also as a stack trace before it. -->
          <statelessTestsetInfoReporter><disable>true</disable></statelessTestsetInfoReporter>
          <!-- The tests end before the optimising compiler pays off. -->
          <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
