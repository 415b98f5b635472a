package org.example.direct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.NO_DUPES;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows two defects on real JGroups channels, with their retransmission and membership service. The
 * channels share one JVM and open no socket. The test takes the part of the failure detector.
 */
class RealChannelsTest {
  private final String cluster = UUID.randomUUID().toString();
  private Peer a;
  private Peer b;
  private Peer c;

  @BeforeEach
  void createChannels(@TempDir Path directory) throws Exception {
    a = new Peer("A", directory);
    b = new Peer("B", directory);
    c = new Peer("C", directory);
  }

  @AfterEach
  void closeChannels() {
    List.of(c, b, a).forEach(peer -> peer.channel.close());
  }

  @Test
  void aReadCommitsAWriteThatNoFollowerHas() throws Exception {
    connectAll();
    Await.until(() -> a.leads() && b.raft.leader() != null && c.raft.leader() != null);
    cutOffA();
    var write = a.write(1);
    Await.until(() -> a.raft.lastAppended() == 1);
    assertFalse(write.isDone());

    var unusedRead = a.read();
    Await.until(write::isDone);
    assertEquals(1, write.join());

    letBTakeOver();
    var next = b.write(2);
    Await.until(next::isDone);
    assertEquals(List.of(2), b.applied(), "the acknowledged write is lost");
  }

  @Test
  void aVoteOfAnEarlierTermElectsASecondLeader() throws Exception {
    a.link.holdVotes();
    connectAll();
    long term = a.term() + 1;
    Await.until(() -> a.link.holdsVoteOf(term) && b.term() == term);
    cutOffA();
    Await.until(() -> a.hasCountedOwnVote(term + 1));
    a.link.releaseVotes();
    Await.until(a::leads);

    letBTakeOver();
    assertTrue(a.leads() && b.leads());
    assertEquals(a.term(), b.term());
  }

  private void connectAll() throws Exception {
    for (var peer : List.of(a, b, c)) {
      peer.channel.connect(cluster);
    }
    Await.until(() -> b.channel.getView().size() == 3);
  }

  private void cutOffA() {
    a.link.cutFrom(b, c);
    b.link.cutFrom(a);
    c.link.cutFrom(a);
  }

  private void letBTakeOver() {
    GMS membership = b.channel.getProtocolStack().findProtocol(GMS.class);
    membership.up(new Event(Event.SUSPECT, List.of(a.channel.getAddress())));
    Await.until(b::leads);
  }

  private static final class Peer extends Member {
    final Link link = new Link();
    final JChannel channel;

    Peer(String name, Path directory) throws Exception {
      super(name, directory);
      var transport = new SHARED_LOOPBACK();
      transport.setBindAddress(InetAddress.getLoopbackAddress());
      var membership = new GMS().printLocalAddress(false).setJoinTimeout(500).setLeaveTimeout(100);
      channel =
          new JChannel(
                  transport,
                  link,
                  new SHARED_LOOPBACK_PING(),
                  new NAKACK2(),
                  new UNICAST3(),
                  new STABLE(),
                  new NO_DUPES(),
                  membership,
                  election,
                  raft)
              .name(name);
      transport.getDiagnosticsHandler().setEnabled(false); // it would listen for multicasts
    }
  }
}
