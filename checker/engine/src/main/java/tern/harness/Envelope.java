package tern.harness;

import tern.checker.engine.Mail;

/// A message in the network of an [ActorSystem], with its sender and its receiver.
public record Envelope<M>(Address from, Address to, M message) implements Mail {
  @Override
  public int sender() {
    return from.node();
  }

  @Override
  public Object content() {
    return message;
  }
}
