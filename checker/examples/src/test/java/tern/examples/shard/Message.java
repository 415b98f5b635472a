package tern.examples.shard;

import io.vavr.collection.List;

/// A message between the two stores.
sealed interface Message {
  record Offer(int attempt, List<Integer> log) implements Message {}

  record Accept(int attempt) implements Message {}

  record Commit() implements Message {}
}
