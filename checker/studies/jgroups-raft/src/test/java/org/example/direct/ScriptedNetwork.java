package org.example.direct;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ExtendedUUID;
import org.jgroups.util.Util;

/** Replaces JGroups: the test installs each view, and decides when messages arrive. */
final class ScriptedNetwork implements AutoCloseable {
  private record Mail(Member from, Member to, Message message) {}

  private final Path directory;
  private final List<Member> members = new ArrayList<>();
  private final Map<Member, List<Member>> views = new ConcurrentHashMap<>();
  private final Queue<Mail> inFlight = new ConcurrentLinkedQueue<>();
  private final Map<Member, Integer> deliveries = new HashMap<>();

  /** Keeps a message that is sent during a change of view from crossing the new partition. */
  private final Object sending = new Object();

  private int viewIds;

  ScriptedNetwork(Path directory) {
    this.directory = directory;
  }

  Member start(String name) throws Exception {
    var member = new Member(name, directory);
    var address = ExtendedUUID.randomUUID(name).put(RAFT.raft_id_key, Util.stringToBytes(name));
    var ends = new StackEnds(member);
    member.raft.setAddress(address).setUpProtocol(ends).setDownProtocol(member.election);
    member.election.setAddress(address).setUpProtocol(member.raft).setDownProtocol(ends);
    member.raft.init();
    member.election.init();
    member.raft.start();
    members.add(member);
    return member;
  }

  /** Installs a view at its members. Messages between them and the other servers are lost. */
  void install(Member... view) {
    var inside = List.of(view);
    synchronized (sending) {
      inside.forEach(member -> views.put(member, inside));
      inFlight.removeIf(mail -> inside.contains(mail.from()) != inside.contains(mail.to()));
    }
    var addresses = Arrays.stream(view).map(ScriptedNetwork::address).toList();
    var next = View.create(addresses.getFirst(), ++viewIds, addresses);
    inside.forEach(member -> member.raft.down(new Event(Event.VIEW_CHANGE, next)));
  }

  /** Waits for the next message from one server to another, and delivers it. */
  void deliver(Member from, Member to) {
    Await.until(() -> deliverFirst(List.of(from), List.of(to)));
  }

  /** Delivers the messages among some servers, in order, until a condition holds. */
  void deliverUntil(BooleanSupplier condition, Member... among) {
    Await.until(() -> {
      deliverFirst(List.of(among), List.of(among));
      return condition.getAsBoolean();
    });
  }

  int deliveriesTo(Member member) {
    return deliveries.getOrDefault(member, 0);
  }

  private boolean deliverFirst(List<Member> senders, List<Member> receivers) {
    for (var mails = inFlight.iterator(); mails.hasNext(); ) {
      var mail = mails.next();
      if (senders.contains(mail.from()) && receivers.contains(mail.to())) {
        mails.remove();
        deliveries.merge(mail.to(), 1, Integer::sum);
        mail.to().election.up(mail.message());
        return true;
      }
    }
    return false;
  }

  private static Address address(Member member) {
    return member.raft.getAddress();
  }

  @Override
  public void close() {
    for (var member : members) {
      install(member); // without a majority, the voting thread ends
      member.raft.stop();
    }
  }

  /** Takes the place of the application above the two protocols, and of JGroups below them. */
  private final class StackEnds extends Protocol {
    private final Member owner;

    StackEnds(Member owner) {
      this.owner = owner;
    }

    @Override
    public Object up(Event event) {
      return null;
    }

    @Override
    public Object down(Event event) {
      return null;
    }

    @Override
    public Object down(Message message) {
      message.setSrc(address(owner));
      synchronized (sending) {
        for (var to : views.get(owner)) {
          if (isFor(message, to)) {
            inFlight.add(new Mail(owner, to, message));
          }
        }
      }
      return null;
    }

    private boolean isFor(Message message, Member to) {
      return message.dest() == null
          ? !to.equals(owner) || !message.isFlagSet(Message.TransientFlag.DONT_LOOPBACK)
          : message.dest().equals(address(to));
    }
  }
}
