package tern.words.waiting;

import java.util.List;
import tern.kernel.Dir;
import tern.kernel.MdsMap.State;
import tern.kernel.Message;
import tern.kernel.Rank;

/// What a recovering rank waits for that looks for files by their inode numbers.
record Lookups(World world) {

  /// One wait for each file whose owner is not known yet.
  List<Wait> waits(Topic topic) {
    return world
        .mds(topic.at())
        .recovery()
        .unopened()
        .toJavaStream()
        .map(d -> world.awaits(topic, "the owner of the file in " + d, () -> ways(topic.at(), d)))
        .toList();
  }

  private Ways ways(Rank r, Dir d) {
    var asked = world.mds(r).recovery().openInos().get(d).get().checking();
    var resolves = new Resolves(world);
    if (!asked.isSomebody()) {
      return new Ways()
          .or(resolves.begins(r))
          .or(resolves.late(State.FAILED, State.REPLAY, State.RESOLVE, State.RECONNECT))
          .orNever("no rank is left to ask");
    }
    var letters = new Letters(world);
    return new Ways()
        .or(
            letters.underWay(
                asked, r, m -> m instanceof Message.MMDSOpenInoReply it && it.dir().equals(d)))
        .or(
            letters.underWay(
                r, asked, m -> m instanceof Message.MMDSOpenIno it && it.dir().equals(d)))
        .or(new Recoveries(world).answersAgain(r, asked))
        .or(resolves.forgotten(r, asked))
        .orNever(resolves.never(r, asked, Message.MMDSOpenInoReply.class));
  }
}
