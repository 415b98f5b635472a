<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 https://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>distribution</id>
  <formats><format>tar.gz</format></formats>
  <files>
    <file>
      <source>../tern</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>${project.basedir}/../..</directory>
      <outputDirectory>/</outputDirectory>
      <includes>
        <include>LICENSE</include>
        <include>README.md</include>
        <include>docs/**</include>
        <include>spec/**</include>
        <!-- The sources and samples that the manual links to or reads. ManualTest checks this list. -->
        <include>kernel/src/main/java/**</include>
        <include>checker/*/src/main/java/**</include>
        <include>checker/examples/src/**</include>
        <include>checker/lab/src/main/resources/**/ceph.conf</include>
        <include>checker/lab/src/test/resources/logs/warned-stopped/*</include>
        <include>checker/lab/src/test/resources/recorded/nautilus-stop/*</include>
        <include>checker/page/src/main/lessons/**</include>
        <include>checker/ceph/src/test/java/tern/checker/spec/**</include>
        <include>checker/ceph/src/test/resources/traces/cancel-*.ndjson</include>
        <include>checker/tools/bench.json</include>
        <include>checker/tools/src/test/resources/surviving-mutants.json</include>
      </includes>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/page</directory>
      <outputDirectory>page</outputDirectory>
    </fileSet>
  </fileSets>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
    </dependencySet>
  </dependencySets>
</assembly>
