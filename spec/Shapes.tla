------------------------------- MODULE Shapes -------------------------------
(***************************************************************************)
(* Topologies. A topology is the directory tree of a model, the initial    *)
(* placement of its dirfrags, and the exports that may be requested. A     *)
(* .cfg file cannot hold records, so a model either names a topology of    *)
(* this module, `Shape = "one"`, or an operator of a module beside the     *)
(* .cfg file, `Shape <- MyShape`; see Topology. A topology has these       *)
(* fields:                                                                 *)
(*                                                                         *)
(* ranks        the number of ranks                                        *)
(* parent       dirfrag -> the dirfrag that contains it; "" for the root   *)
(* owner        subtree root -> the rank that owns it                      *)
(* holds        rank -> the replicas that it holds in addition to the      *)
(*              paths to its own subtrees                                  *)
(* exports      the exports that the balancer may request, each as         *)
(*              <<from, dir, to>>                                          *)
(* caps         the dirfrags in which anonymous clients have caps; the     *)
(*              model keeps no state for these clients                     *)
(* clients      client -> a record of: caps, the dirfrags on whose file it *)
(*              has a cap from the owner; ranks, further ranks with which  *)
(*              it has a session; elsewhere, rank -> the dirfrags on whose *)
(*              file that rank has issued it a cap as a replica holder     *)
(* untargeted   the pairs <<from, to>> that the first map does not list as *)
(*              export targets                                             *)
(* uncommitted  the dirfrags whose parent dentry is not committed yet      *)
(* requests     <<r, d, x>>: a client request at r may work in d and need  *)
(*              an auth pin in x, which another rank owns or r freezes     *)
(* sizing       size, dirfrag -> its size without nested dirfrags;         *)
(*              maxSize, the size at which an export is split; resizes,    *)
(*              the other values that this limit may take                  *)
(* settings     a record of the following; NoSettings has the defaults     *)
(*   exportPins         directory -> the rank to which it is pinned        *)
(*   thrashExports      whether an export first makes its root a subtree   *)
(*                      root (mds_thrash_exports)                          *)
(*   staleFreezes       whether a freeze can time out                      *)
(*                      (mds_freeze_tree_timeout)                          *)
(*   injectSessionRace  whether imported data wait until a client connects *)
(*                      (mds_inject_migrator_session_race)                 *)
(*   laggy              whether the monitor can leave a rank unanswered    *)
(*                      for so long that the rank defers messages          *)
(*   renames            whether directories that no export locks can be    *)
(*                      renamed, removed, split and merged                 *)
(*   unanswered         the directories on whose inode a client never      *)
(*                      answers the revocation of a cap                    *)
(*                                                                         *)
(* A test compares this module with the kernel's class Shapes.             *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

(* The default settings. *)
NoSettings == [exportPins |-> <<>>, thrashExports |-> FALSE, staleFreezes |-> TRUE,
               injectSessionRace |-> FALSE, laggy |-> FALSE, renames |-> FALSE, unanswered |-> {}]

(* A topology without clients, settings or sizes, in which no export is    *)
(* split.                                                                  *)
LOCAL Plain(ranks, parent, owner, holds, exports) ==
    [ranks |-> ranks, parent |-> parent, owner |-> owner, holds |-> holds, exports |-> exports,
     caps |-> {}, clients |-> <<>>, untargeted |-> {}, uncommitted |-> {},
     requests |-> {}, settings |-> NoSettings,
     sizing |-> [size |-> [d \in DOMAIN parent |-> 0], maxSize |-> 1, resizes |-> {}]]

(* Builds a topology from the paths of its directories. For example, in    *)
(*                                                                         *)
(*   Topology(3, {"/", "/home", "/home/ann"},                              *)
(*            "/" :> 0 @@ "/home/ann" :> 2, {<<0, "/home", 1>>})           *)
(*                                                                         *)
(* rank 2 owns /home/ann, rank 0 owns the rest, and the balancer may       *)
(* request an export of /home to rank 1. Set other fields with EXCEPT:     *)
(* [Topology(...) EXCEPT !.caps = {"/home"}]. The parent of a directory is *)
(* its nearest ancestor among the paths.                                   *)
Topology(ranks, paths, owner, exports) ==
    LET inside(d, x) == \/ x = "/" /\ d # "/"
                        \/ Len(x) < Len(d) /\ SubSeq(d, 1, Len(x) + 1) = x \o "/"
        above(d) == {x \in paths : inside(d, x)}
        parent(d) == IF above(d) = {} THEN ""
                     ELSE CHOOSE x \in above(d) : \A y \in above(d) : Len(y) <= Len(x)
    IN Plain(ranks, [d \in paths |-> parent(d)], owner, [r \in 0..(ranks - 1) |-> {}], exports)

(* The approximate size in bytes of a dirfrag with n dentries, each with a *)
(* name of one letter and an inode without caps.                           *)
LOCAL Weigh(n) == 800 + n * 1001

(* Adds sizes to a topology. `dentries` gives the number of dentries in    *)
(* each dirfrag.                                                           *)
LOCAL Sized(shape, dentries, maxSize, resizes) ==
    [shape EXCEPT !.sizing = [size |-> [d \in DOMAIN shape.parent |-> Weigh(dentries[d])],
                              maxSize |-> maxSize, resizes |-> resizes]]

LOCAL OneDir == [d \in {"/", "/a"} |-> IF d = "/" THEN "" ELSE "/"]

LOCAL Chain ==
    [d \in {"/", "/a", "/a/b"} |-> CASE d = "/" -> "" [] d = "/a" -> "/" [] OTHER -> "/a"]

LOCAL Chain3 ==
    [d \in {"/", "/a", "/a/b", "/a/b/c"} |->
        CASE d = "/" -> "" [] d = "/a" -> "/" [] d = "/a/b" -> "/a" [] OTHER -> "/a/b"]

LOCAL Pair ==
    [d \in {"/", "/a", "/b"} |-> IF d = "/" THEN "" ELSE "/"]

LOCAL Three ==
    [d \in {"/", "/a", "/b", "/c"} |-> IF d = "/" THEN "" ELSE "/"]

LOCAL Fork ==
    [d \in {"/", "/a", "/a/b", "/a/c"} |-> CASE d = "/" -> "" [] d = "/a" -> "/" [] OTHER -> "/a"]

LOCAL DeepFork ==
    [d \in {"/", "/a", "/a/b", "/a/b/c", "/a/c"} |->
        CASE d = "/" -> "" [] d = "/a" -> "/" [] d = "/a/b/c" -> "/a/b" [] OTHER -> "/a"]

(* The number of dentries in each dirfrag: one for each subdirectory, or   *)
(* one file if there is no subdirectory.                                   *)
LOCAL Dentries(parent) ==
    LET inside(d) == {x \in DOMAIN parent : parent[x] = d}
    IN [d \in DOMAIN parent |-> IF inside(d) = {} THEN 1 ELSE Cardinality(inside(d))]

LOCAL RootAt0 == [d \in {"/"} |-> 0]

LOCAL Nobody2 == [r \in 0..1 |-> {}]
LOCAL Nobody3 == [r \in 0..2 |-> {}]
LOCAL Nobody4 == [r \in 0..3 |-> {}]

(* A value of `holds` in which the ranks in S hold a replica of /a. *)
LOCAL Replicas(ranks, S) == [r \in 0..(ranks - 1) |-> IF r \in S THEN {"/a"} ELSE {}]

(* Two ranks export subtrees to each other while requests work in both     *)
(* subtrees.                                                               *)
LOCAL Crossing ==
    [Plain(2, Pair, [d \in {"/", "/b"} |-> IF d = "/" THEN 0 ELSE 1], Replicas(2, {1}),
           {<<0, "/a", 1>>, <<1, "/b", 0>>}) EXCEPT
        !.requests = {<<0, "/a", "/b">>, <<1, "/b", "/a">>}]

(* A rank exports a subtree, imports the enclosing subtree and then        *)
(* exports that, while a request that works in the inner subtree needs an  *)
(* auth pin in the outer subtree.                                          *)
LOCAL Around ==
    [Plain(2, Chain, [d \in {"/", "/a/b"} |-> IF d = "/" THEN 0 ELSE 1], Nobody2,
           {<<1, "/a/b", 0>>, <<0, "/a", 1>>, <<1, "/a", 0>>}) EXCEPT
        !.requests = {<<1, "/a/b", "/a">>}]

LOCAL AwayAt(r) == [d \in {"/", "/a"} |-> IF d = "/" THEN 0 ELSE r]
LOCAL BoundAt(r) == [d \in {"/", "/a/b"} |-> IF d = "/" THEN 0 ELSE r]

(* A value of `owner` in which each dirfrag is a subtree root. *)
LOCAL ApartAt(r, q) == [d \in {"/", "/a", "/a/b"} |-> CASE d = "/" -> 0 [] d = "/a" -> r [] OTHER -> q]

LOCAL Holding(dirs, ranks, elsewhere) == [caps |-> dirs, ranks |-> ranks, elsewhere |-> elsewhere]
LOCAL Holds1(dirs) == [c \in {"c1"} |-> Holding(dirs, {}, <<>>)]
LOCAL Holds2(dirs) == [c \in {"c1", "c2"} |-> Holding(dirs, {}, <<>>)]

(* A value of `elsewhere` in which each rank in S has issued a cap on the  *)
(* file in /a.                                                             *)
LOCAL From(S) == [r \in S |-> {"/a"}]

(* A topology in which rank 0 owns everything, every other rank holds      *)
(* every replica, and any export may be requested.                         *)
LOCAL AnyExport(ranks, parent) ==
    LET R == 0..(ranks - 1)
        D == DOMAIN parent \ {"/"}
    IN Plain(ranks, parent, RootAt0, [r \in R |-> IF r = 0 THEN {} ELSE D],
             {x \in R \X D \X R : x[1] # x[3]})

Shapes ==
    [ one          |-> Plain(2, OneDir, RootAt0, Nobody2, {<<0, "/a", 1>>}),
      oneCaps      |-> [Plain(2, OneDir, RootAt0, Nobody2, {<<0, "/a", 1>>}) EXCEPT
                           !.caps = {"/a"}],
      oneWaits     |-> [Plain(2, OneDir, RootAt0, Nobody2, {<<0, "/a", 1>>}) EXCEPT
                           !.untargeted = {<<0, 1>>}, !.uncommitted = {"/a"}],
      back         |-> Plain(2, OneDir, RootAt0, Nobody2, {<<0, "/a", 1>>, <<1, "/a", 0>>}),
      bystander    |-> Plain(3, OneDir, RootAt0, Replicas(3, {2}),
                             {<<0, "/a", 1>>}),
      laggy        |-> [Plain(3, OneDir, RootAt0, Replicas(3, {2}), {}) EXCEPT
                           !.settings.laggy = TRUE],
      bystanders   |-> Plain(4, OneDir, RootAt0, Replicas(4, {2, 3}), {<<0, "/a", 1>>}),
      watched      |-> Plain(3, OneDir, RootAt0, Replicas(3, {1, 2}),
                             {<<0, "/a", 1>>}),
      watchedHome  |-> Plain(3, OneDir, AwayAt(1), Replicas(3, {2}),
                             {<<1, "/a", 0>>}),
      watchedBack  |-> Plain(3, OneDir, RootAt0, Replicas(3, {2}),
                             {<<0, "/a", 1>>, <<1, "/a", 0>>}),
      away         |-> Plain(3, OneDir, AwayAt(1), Nobody3,
                             {<<1, "/a", 2>>}),
      awayRenames  |-> [Plain(3, OneDir, AwayAt(1), Nobody3, {<<1, "/a", 2>>}) EXCEPT
                           !.settings.renames = TRUE],
      awaySplits   |-> [Plain(4, OneDir, AwayAt(1), Nobody4, {<<1, "/a", 2>>}) EXCEPT
                           !.settings.renames = TRUE],
      awayTwice    |-> Plain(3, OneDir, AwayAt(1), Nobody3,
                             {<<1, "/a", 2>>, <<1, "/a", 0>>}),
      awayHome     |-> Plain(2, OneDir, AwayAt(1), Nobody2,
                             {<<1, "/a", 0>>}),
      overtaking   |-> Plain(3, Chain, AwayAt(1), Nobody3, {<<1, "/a", 0>>, <<0, "/a", 2>>}),
      bound        |-> Plain(3, Chain, BoundAt(2), Nobody3,
                             {<<0, "/a", 1>>}),
      boundMoves   |-> Plain(3, Chain, BoundAt(2), Nobody3,
                             {<<0, "/a", 1>>, <<2, "/a/b", 0>>}),
      apart        |-> Plain(3, Chain, ApartAt(1, 2), Nobody3, {<<2, "/a/b", 0>>, <<1, "/a", 0>>}),
      apartJoins   |-> Plain(3, Chain, ApartAt(2, 0), Replicas(3, {1}), {<<0, "/a/b", 1>>, <<2, "/a", 0>>}),
      apartOwner   |-> Plain(2, Chain, ApartAt(1, 0), Nobody2, {<<0, "/a/b", 1>>}),
      anyExport    |-> AnyExport(3, Chain),
      anyExportFour |-> AnyExport(4, Chain),
      awayNested   |-> Plain(3, Chain, AwayAt(1), Replicas(3, {2}),
                             {<<1, "/a", 0>>, <<0, "/a/b", 2>>, <<0, "/a", 1>>}),
      nested       |-> Plain(2, Chain, RootAt0, Nobody2, {<<0, "/a", 1>>, <<0, "/a/b", 1>>}),
      nestedApart  |-> Plain(3, Chain, RootAt0, Nobody3, {<<0, "/a", 1>>, <<0, "/a/b", 2>>}),
      enclosing    |-> Plain(2, Chain3, RootAt0, Nobody2, {<<0, "/a", 1>>, <<0, "/a/b", 1>>}),
      sandwiched   |-> Plain(2, Chain3, [d \in {"/", "/a/b", "/a/b/c"} |-> IF d = "/a/b" THEN 1 ELSE 0], Nobody2,
                             {<<0, "/a", 1>>, <<0, "/a/b/c", 1>>}),
      enclosingBound |-> [Plain(2, Chain3, [d \in {"/", "/a/b/c"} |-> IF d = "/" THEN 0 ELSE 1], Nobody2,
                              {<<0, "/a", 1>>, <<0, "/a/b", 1>>}) EXCEPT
                           !.untargeted = {<<0, 1>>}, !.uncommitted = {"/a/b"}],
      lookup       |-> Plain(3, Chain, BoundAt(1),
                             Replicas(3, {2}),
                             {<<0, "/a", 1>>, <<1, "/a", 0>>, <<1, "/a/b", 2>>}),
      pair         |-> Plain(2, Pair, [d \in {"/", "/b"} |-> IF d = "/" THEN 0 ELSE 1], Nobody2,
                             {<<0, "/a", 1>>, <<1, "/b", 0>>}),
      attempts     |-> Plain(3, OneDir, RootAt0, Nobody3,
                             {<<0, "/a", 1>>, <<0, "/a", 2>>, <<2, "/a", 1>>}),
      boundNear    |-> Plain(3, Chain, BoundAt(1), Nobody3, {<<0, "/a", 2>>}),
      detour       |-> Plain(4, Chain,
                             [d \in {"/", "/a", "/a/b"} |->
                                 CASE d = "/" -> 0 [] d = "/a" -> 2 [] OTHER -> 3],
                             Nobody4, {<<2, "/a", 1>>, <<2, "/a", 0>>, <<0, "/a", 1>>}),
      detourOn     |-> Plain(4, OneDir, AwayAt(2), Nobody4,
                             {<<2, "/a", 1>>, <<2, "/a", 0>>, <<0, "/a", 1>>, <<1, "/a", 3>>}),
      detourBack   |-> Plain(3, OneDir, AwayAt(2), Nobody3,
                             {<<2, "/a", 1>>, <<2, "/a", 0>>, <<0, "/a", 1>>, <<1, "/a", 0>>}),
      return       |-> Plain(4, OneDir, RootAt0, Replicas(4, {3}),
                             {<<0, "/a", 1>>, <<0, "/a", 2>>, <<2, "/a", 0>>}),
      returnBound  |-> Plain(4, Chain, BoundAt(3), Nobody4,
                             {<<0, "/a", 1>>, <<0, "/a", 2>>, <<2, "/a", 0>>}),
      declined     |-> Plain(3, Pair, [d \in {"/", "/b"} |-> IF d = "/" THEN 0 ELSE 2],
                             Replicas(3, {1}),
                             {<<0, "/a", 2>>, <<0, "/a", 1>>, <<1, "/a", 0>>}),
      third        |-> Plain(3, OneDir, RootAt0, Replicas(3, {1}), {<<0, "/a", 1>>}),
      thirdRenames |-> [Plain(3, OneDir, RootAt0, Replicas(3, {1}), {<<0, "/a", 1>>}) EXCEPT
                           !.settings.renames = TRUE],
      thirdBound   |-> Plain(4, Chain, BoundAt(2), Replicas(4, {1}), {<<0, "/a", 1>>}),
      unanswered   |-> [Plain(2, Chain, RootAt0, Nobody2, {<<0, "/a", 1>>}) EXCEPT
                           !.settings.unanswered = {"/a/b"}],
      pinned       |-> [Plain(2, Chain, RootAt0, Nobody2,
                              {<<0, "/a", 1>>, <<0, "/a/b", 1>>, <<1, "/a", 0>>, <<1, "/a/b", 0>>}) EXCEPT
                           !.settings.exportPins =
                               [d \in {"/a", "/a/b"} |-> IF d = "/a" THEN 1 ELSE 0]],
      around       |-> Around,
      aroundFor    |-> [Around EXCEPT !.settings.staleFreezes = FALSE],
      crossing     |-> Crossing,
      crossingFor  |-> [Crossing EXCEPT !.settings.staleFreezes = FALSE],
      nestedFor    |-> [Plain(2, Chain, RootAt0, Nobody2, {<<0, "/a", 1>>, <<0, "/a/b", 1>>}) EXCEPT
                           !.settings.staleFreezes = FALSE],
      thrash       |-> [Plain(2, Chain3, RootAt0, Nobody2, {<<0, "/a", 1>>, <<0, "/a/b", 1>>}) EXCEPT
                           !.settings.thrashExports = TRUE],
      thrashThird  |-> [Plain(3, Chain, RootAt0, Replicas(3, {2}), {<<0, "/a", 1>>}) EXCEPT
                           !.settings.thrashExports = TRUE],
      queue        |-> Sized(Plain(2, Three, RootAt0, Nobody2,
                                   {<<0, "/a", 1>>, <<0, "/b", 1>>, <<0, "/c", 1>>}),
                             Dentries(Three), 1500, {2000}),
      queueWatched |-> Sized(Plain(3, Pair, RootAt0, Replicas(3, {2}), {<<0, "/a", 1>>, <<0, "/b", 1>>}),
                             Dentries(Pair), 1500, {}),
      queueThird   |-> Sized(Plain(3, Pair, RootAt0, Nobody3, {<<0, "/a", 1>>, <<0, "/b", 1>>}),
                             Dentries(Pair), 1500, {}),
      queuePaused  |-> Sized(Plain(2, Pair, RootAt0, Nobody2, {<<0, "/a", 1>>, <<0, "/b", 1>>}),
                             Dentries(Pair), 1500, {0}),
      split        |-> Sized(Plain(2, Fork, RootAt0, Nobody2, {<<0, "/a", 1>>}),
                             Dentries(Fork), 3000, {1500, 7000}),
      splitNested  |-> Sized(Plain(2, Fork, RootAt0, Nobody2, {<<0, "/a", 1>>, <<0, "/a/b", 1>>}),
                             Dentries(Fork), 7000, {}),
      splitAgain   |-> Sized(Plain(2, DeepFork, RootAt0, Nobody2, {<<0, "/a", 1>>, <<0, "/a/b/c", 1>>}),
                             Dentries(DeepFork), 4000, {3000}),
      queueDrained |-> Sized(Plain(2, Pair, [d \in {"/", "/a", "/b"} |-> IF d = "/" THEN 0 ELSE 1],
                                   Nobody2, {}),
                             Dentries(Pair), 1500, {}),
      splitDrained |-> Sized(Plain(2, Fork, AwayAt(1), Nobody2, {}), Dentries(Fork), 3000, {}),
      client       |-> [Plain(2, OneDir, RootAt0, Nobody2, {<<0, "/a", 1>>}) EXCEPT
                           !.clients = Holds1({"/a"})],
      clients      |-> [Plain(2, OneDir, RootAt0, Nobody2, {<<0, "/a", 1>>}) EXCEPT
                           !.clients = Holds2({"/a"})],
      clientBack   |-> [Plain(2, OneDir, RootAt0, Nobody2, {<<0, "/a", 1>>, <<1, "/a", 0>>}) EXCEPT
                           !.clients = Holds1({"/a"})],
      clientPair   |-> [Plain(2, Pair, [d \in {"/", "/b"} |-> IF d = "/" THEN 0 ELSE 1], Nobody2,
                              {<<0, "/a", 1>>}) EXCEPT !.clients = Holds1({"/a", "/b"})],
      clientKnown  |-> [Plain(2, OneDir, RootAt0, Nobody2, {<<0, "/a", 1>>}) EXCEPT
                           !.clients = [c \in {"c1"} |-> Holding({"/a"}, {1}, <<>>)]],
      clientRace   |-> [Plain(2, OneDir, RootAt0, Nobody2, {<<0, "/a", 1>>}) EXCEPT
                           !.clients = Holds1({"/a"}), !.settings.injectSessionRace = TRUE],
      clientsRace  |-> [Plain(2, OneDir, RootAt0, Nobody2, {<<0, "/a", 1>>}) EXCEPT
                           !.clients = [c \in {"c1", "c2"} |-> Holding(IF c = "c1" THEN {"/a"} ELSE {}, {}, <<>>)],
                           !.settings.injectSessionRace = TRUE],
      clientThird  |-> [Plain(3, OneDir, AwayAt(1), Nobody3, {<<1, "/a", 2>>}) EXCEPT
                           !.clients = [c \in {"c1"} |-> Holding({"/a"}, {2}, <<>>)]],
      clientTwice  |-> [Plain(3, OneDir, RootAt0, Replicas(3, {1, 2}), {<<0, "/a", 1>>}) EXCEPT
                           !.clients = [c \in {"c1"} |-> Holding({"/a"}, {}, From({1, 2}))]],
      clientGather |-> [Plain(2, Chain, BoundAt(1), Nobody2, {<<0, "/a", 1>>}) EXCEPT
                           !.clients = [c \in {"c1"} |-> Holding({}, {}, From({1}))]],
      clientsGather |-> [Plain(2, Chain, BoundAt(1), Nobody2, {<<0, "/a", 1>>}) EXCEPT
                           !.clients = [c \in {"c1", "c2"} |->
                               Holding({}, IF c = "c1" THEN {} ELSE {0}, From({1}))]],
      clientNear   |-> [Plain(2, OneDir, RootAt0, Replicas(2, {1}), {<<0, "/a", 1>>}) EXCEPT
                           !.clients = [c \in {"c1"} |-> Holding({}, {0}, From({1}))]],
      clientFar    |-> [Plain(3, OneDir, AwayAt(2), Replicas(3, {1}), {<<2, "/a", 0>>}) EXCEPT
                           !.clients = [c \in {"c1"} |-> Holding({}, {0, 2}, From({1}))]],
      clientLate   |-> [Plain(3, OneDir, AwayAt(1), Replicas(3, {2}),
                              {<<1, "/a", 0>>, <<0, "/a", 2>>}) EXCEPT
                           !.clients = [c \in {"c1"} |-> Holding({}, {}, From({2}))]],
      clientRound  |-> [Plain(3, OneDir, RootAt0, Replicas(3, {1, 2}),
                              {<<0, "/a", 1>>, <<1, "/a", 0>>, <<1, "/a", 2>>, <<2, "/a", 1>>}) EXCEPT
                           !.clients = Holds1({"/a"})],
      clientAny    |-> [AnyExport(3, OneDir) EXCEPT !.clients = Holds1({"/a"})],
      clientNested |-> [AnyExport(3, Chain) EXCEPT
                           !.holds[1] = {"/a/b"},
                           !.clients = [c \in {"c1"} |->
                               Holding({"/a", "/a/b"}, {}, [r \in {2} |-> {"/a", "/a/b"}])]],
      clientApart  |-> [AnyExport(3, Pair) EXCEPT
                           !.owner = [d \in {"/", "/b"} |-> IF d = "/" THEN 0 ELSE 2],
                           !.holds = Replicas(3, {2}),
                           !.clients = [c \in {"c1"} |-> Holding({"/b"}, {0}, From({2}))]],
      clientAside  |-> [Plain(3, OneDir, RootAt0, Replicas(3, {1, 2}), {<<0, "/a", 1>>, <<1, "/a", 0>>}) EXCEPT
                           !.clients = [c \in {"c1"} |-> Holding({"/a"}, {}, From({2}))]] ]
=============================================================================
