/*
 * Two-phase commit for SPIN, with the same states and steps as Tern's actor example
 * `new TwoPhase(MANAGERS, 0, false)`. It is the peer of a benchmark in docs/performance.md.
 *
 *   spin -DMANAGERS=9 -a TwoPhase.pml
 *   gcc -O3 -march=native -DNOREDUCE -DSAFETY -DNOBOUNDCHECK -o pan pan.c
 *   ./pan -w25 -m1000 -n
 *
 * There are 288 states for 3 managers, 8,832 for 5, and 10,340,352 for 9. SPIN reports one
 * transition more than Tern, because it counts the arrival at the initial state.
 */

#ifndef MANAGERS
#define MANAGERS 3
#endif
#if MANAGERS < 1 || MANAGERS > 10
#error "MANAGERS must be from 1 to 10"
#endif

/* A set of managers is a bit field, in which bit m stands for manager m. */
#define ONLY(m) (1 << (m))
#define EVERYONE ((1 << MANAGERS) - 1)
#define HAS(set, m) (((set) & ONLY(m)) != 0)

#define UNDECIDED 0
#define COMMIT 1
#define ABORT 2

/*
 * A message stays in the network for ever, so the network needs no variable of its own. It holds
 * Prepared from each manager in `announced`, and the decision, if any, for every manager.
 */
unsigned decision : 2 = UNDECIDED; /* what the coordinator has ordered */
unsigned heard : MANAGERS;         /* the managers that the coordinator knows to be prepared */
unsigned announced : MANAGERS;     /* the managers that have sent Prepared */
unsigned committed : MANAGERS;     /* the managers that have committed */
unsigned aborted : MANAGERS;       /* the managers that have aborted */

/* A manager that is neither working nor finished is prepared. */
#define WORKING(m) (!HAS(announced | committed | aborted, m))
#define FINISHED(m) HAS(committed | aborted, m)

/* The invariant: no manager has committed while another has aborted. */
#define CONSISTENT (committed == 0 || aborted == 0)

/*
 * The five steps that concern manager m: it refuses; it prepares; the coordinator receives its
 * Prepared; it receives Commit; it receives Abort. As in Tern, a message that its receiver would
 * ignore gives no step.
 */
#define STEPS_OF(m) \
  :: d_step { WORKING(m) -> aborted = aborted | ONLY(m) } \
  :: d_step { WORKING(m) -> announced = announced | ONLY(m) } \
  :: d_step { decision == UNDECIDED && HAS(announced & ~heard, m) -> heard = heard | ONLY(m) } \
  :: d_step { decision == COMMIT && !FINISHED(m) -> committed = committed | ONLY(m) } \
  :: d_step { decision == ABORT && !FINISHED(m) -> aborted = aborted | ONLY(m) }

/* One process takes every step, and is always at the top of its loop, so it adds no states. */
active proctype TwoPhase() {
end: /* This label tells SPIN that a state without steps is not an error. */
  do
  /* Checks the invariant once in each state, and is no step as long as the invariant holds. */
  :: d_step { !CONSISTENT -> assert(CONSISTENT) }

  /* The coordinator commits once all have prepared, and may abort until it has decided. */
  :: d_step { decision == UNDECIDED && heard == EVERYONE -> decision = COMMIT }
  :: d_step { decision == UNDECIDED -> decision = ABORT }

  /* The preprocessor has no loops, so the managers are listed. */
  STEPS_OF(0)
#if MANAGERS > 1
  STEPS_OF(1)
#endif
#if MANAGERS > 2
  STEPS_OF(2)
#endif
#if MANAGERS > 3
  STEPS_OF(3)
#endif
#if MANAGERS > 4
  STEPS_OF(4)
#endif
#if MANAGERS > 5
  STEPS_OF(5)
#endif
#if MANAGERS > 6
  STEPS_OF(6)
#endif
#if MANAGERS > 7
  STEPS_OF(7)
#endif
#if MANAGERS > 8
  STEPS_OF(8)
#endif
#if MANAGERS > 9
  STEPS_OF(9)
#endif
  od
}
