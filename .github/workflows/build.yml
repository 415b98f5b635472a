# Runs the README's two commands, the format check and the lint, and once a week the exhaustive tier.
# .ci/run is the complete check.
name: build

on:
  push:
  pull_request:
  schedule:
    - cron: "17 3 * * 1" # on Mondays

permissions:
  contents: read

jobs:
  readme:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/java-and-maven
      - run: checker/tern check cancel
      - run: mvn -B verify

  sources:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    env:
      # Error Prone runs inside Maven's JVM, which loads it again for each module.
      MAVEN_OPTS: -XX:+UseSerialGC -Xms2g -XX:MetaspaceSize=512m -XX:ReservedCodeCacheSize=400m
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/java-and-maven
      - run: mvn -B -q -ntp -Pformat,spark,proof,studies spotless:check
      - run: mvn -B -q package -Pfull -Dmaven.javadoc.skip=false -DskipTests -Dpage.skip -Ddistribution.skip

  exhaustive:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/java-and-maven
      - run: mvn -B verify -Pexhaustive
