package tern.engine.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tern.checker.engine.Strategy;
import tern.engine.fuzz.Campaign;
import tern.engine.fuzz.CampaignSettings;
import tern.harness.Actor;
import tern.harness.ActorSystem;
import tern.harness.Actors;
import tern.harness.Address;
import tern.harness.Fuzz;

/// Tests the part of guided fuzzing that holds back messages.
final class HoldSearchTest {
  /// A source that sends the numbers of its rounds to a judge, over an unordered network.
  record Rounds(int rounds) implements ActorSystem<Integer> {
    @Override
    public void define(Actors<Integer> system) {
      system.add("source", new Source(rounds));
      system.add("judge", new Judge());
      system.unordered();
    }
  }

  record Source(int rounds) implements Actor<Integer, Integer> {
    @Override
    public Integer start(Context<Integer> me) {
      return 0;
    }

    @Override
    public void steps(Integer sent, Steps<Integer, Integer> steps) {
      if (sent < rounds) {
        steps.addOptional(
            "Send",
            me -> {
              me.send(me.address("judge"), sent);
              return sent + 1;
            });
      }
    }

    @Override
    public Integer receive(Integer sent, Address from, Integer message, Context<Integer> me) {
      return me.ignore();
    }
  }

  /// Accepts the numbers from 1 in order, and fails if 0 arrives just after 30.
  record Judge() implements Actor<Integer, Integer> {
    @Override
    public Integer start(Context<Integer> me) {
      return 0;
    }

    @Override
    public Integer receive(Integer last, Address from, Integer number, Context<Integer> me) {
      if (last == 30 && number == 0) {
        throw new IllegalStateException("a message of the first round");
      }
      return last >= 0 && number == last + 1 ? number : -1;
    }
  }

  /// Returns the first violation, with its steps and the number of events before it.
  private static List<Object> first(boolean forgetful) {
    var walker = (Walker<?, ?, ?, ?>) Fuzz.of(new Rounds(40)).subject();
    var found = new ArrayList<Object>();
    new Campaign(walker, CampaignSettings.of(1, 200_000, Strategy.GUIDED), null)
        .run(hits -> {
          hits.forEach(it -> found.add(List.of(it.events(), it.schedule())));
          if (forgetful) {
            walker.forget();
          }
          return !hits.isEmpty();
        });
    return found;
  }

  @Test
  void aMessageStaysPendingThroughThirtyRoundsWhetherOrNotCachesAreFreed() {
    var found = first(false);
    assertFalse(found.isEmpty());
    assertEquals(found, first(true));
  }

  @Test
  void noWalkerKeepsAFreedCacheInMemory() {
    var walker = (Walker<?, ?, ?, ?>) Fuzz.of(new Rounds(5)).subject();
    var campaign = new Campaign(walker, CampaignSettings.of(1, 1_000, Strategy.GUIDED), null);
    campaign.run(hits -> false);
    var cache = new WeakReference<>(walker.walkCache().cache);

    walker.forget();
    System.gc();

    assertNull(cache.get());
    assertEquals(1_000, campaign.events()); // its walkers are still in use
  }
}
