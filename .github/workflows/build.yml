# Runs the README's two commands. .ci/run is the complete check.
name: build

on: [push, pull_request]

permissions:
  contents: read

jobs:
  readme:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: checker/tern check cancel
      - run: mvn -B verify
