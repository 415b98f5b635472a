------------------------------- MODULE KRaft -------------------------------
(* Elections and replication among Kafka's controllers, as of release 3.9. *)
(* A step is one input to one server, with all that the server then does.  *)
(* A message that is never delivered is lost. 0 stands for "none".         *)
EXTENDS Integers, Sequences, FiniteSets
CONSTANTS N, MaxEpoch, MaxLog
VARIABLES server, requests, replies

Servers == 1..N
Max(S) == CHOOSE x \in S : \A y \in S : y <= x
Min(a, b) == IF a < b THEN a ELSE b
IsMajority(S) == 2 * Cardinality(S) > N

\* A log is the sequence of its entries' epochs. A position is <<epoch, offset>>.
End(log) == <<IF log = <<>> THEN 0 ELSE log[Len(log)], Len(log)>>
EndOf(log, e) == End(SelectSeq(log, LAMBDA x : x <= e))
AtLeast(p, q) == p[1] > q[1] \/ (p[1] = q[1] /\ p[2] >= q[2])

Request(type, s, to, data) == [type |-> type, from |-> s.id, to |-> to, epoch |-> s.epoch, data |-> data]
ToAll(type, s, data) == {Request(type, s, to, data) : to \in Servers \ {s.id}}

\* A change of role forgets the open requests, so their replies will be ignored.
Become(s, role, epoch, leader, voted) ==
  [s EXCEPT !.role = role, !.epoch = epoch, !.leader = leader, !.voted = voted,
            !.votes = {}, !.fetched = [i \in Servers |-> 0], !.open = {}]
Fetching(s) == [s EXCEPT !.open = {Request("Fetch", s, s.leader, End(s.log))}]
Follow(s, epoch, leader) == Fetching(Become(s, "Follower", epoch, leader, 0))
Stand(s, epoch) ==
  LET t == Become(s, "Candidate", epoch, 0, s.id)
  IN [t EXCEPT !.votes = {s.id}, !.open = ToAll("Vote", t, End(s.log))]
Lead(s) ==
  [Become(s, "Leader", s.epoch, s.id, 0) EXCEPT
     !.log = Append(@, s.epoch), !.hw = 0, !.open = ToAll("Begin", s, <<>>)]
StepDown(s, heir) ==
  [Become(s, "Resigned", s.epoch, s.id, 0) EXCEPT !.hw = 0, !.open = ToAll("End", s, heir)]
Learn(s, epoch, leader) ==
  IF leader # 0 /\ (epoch > s.epoch \/ s.leader = 0) THEN Follow(s, epoch, leader)
  ELSE IF epoch > s.epoch THEN Become(s, "Unattached", epoch, 0, 0) ELSE s

\* The high watermark: what a majority has, once that includes an entry of this epoch.
Commit(s) ==
  LET Has(k) == IsMajority({s.id} \cup {i \in Servers : s.fetched[i] >= k})
  IN [s EXCEPT !.hw = Max({@} \cup {k \in DOMAIN s.log : s.log[k] = s.epoch /\ Has(k)})]

\* The application hears that it leads only when it has seen all committed entries.
Tell(s) == IF s.leader = s.id /\ s.hw = 0 THEN s ELSE [s EXCEPT !.told = <<s.epoch, s.leader>>]

\* Installs a server's next state and sends its new requests. A repeated request replaces its copy.
Step(s, kept, served, heard, answers) ==
  LET sent == s.open \ kept
  IN /\ server' = [server EXCEPT ![s.id] = Tell(s)]
     /\ requests' = (requests \ served) \cup sent
     /\ replies' = {a \in replies \ heard : a.request \notin sent} \cup answers
Local(s) == Step(s, {}, {}, {}, {})

Init ==
  /\ server = [i \in Servers |->
       [id |-> i, role |-> "Unattached", epoch |-> 0, leader |-> 0, voted |-> 0, log |-> <<>>, hw |-> 0,
        told |-> <<0, 0>>, votes |-> {}, fetched |-> [j \in Servers |-> 0], open |-> {}]]
  /\ requests = {} /\ replies = {}

Heirs(s) == {i \in Servers \ {s.id} : \A j \in Servers \ {s.id} : s.fetched[i] >= s.fetched[j]}
Timeout(i) ==
  LET s == server[i]
  IN /\ IF s.role = "Leader" THEN \E heir \in Heirs(s) : Local(StepDown(s, <<heir>>))
        ELSE Local(Stand(s, s.epoch + 1))

Resign(i) == server[i].role = "Leader" /\ \E heir \in Heirs(server[i]) : Local(StepDown(server[i], <<heir>>))

Write(i) ==
  LET s == server[i]
  IN s.role = "Leader" /\ Step([s EXCEPT !.log = Append(@, s.epoch)], s.open, {}, {}, {})

Restart(i) ==
  LET s == [server[i] EXCEPT !.hw = 0, !.told = <<0, 0>>]
  IN /\ Local(CASE s.leader = i -> StepDown(s, <<>>)
                [] s.role = "Candidate" -> Stand(s, s.epoch)
                [] s.role = "Follower" -> Fetching(s)
                [] OTHER -> s)

Serve(r) ==
  LET s == server[r.to]
      Then(t, next, result, data) ==
        Step(next, s.open, {r}, {},
             {[request |-> r, epoch |-> t.epoch, leader |-> t.leader, result |-> result, data |-> data,
               hw |-> IF result \in {"Entries", "Diverges"} THEN t.hw ELSE 0]})
      Answer(t, result, data) == Then(t, t, result, data)
  IN /\ CASE r.epoch < s.epoch -> Answer(s, "FENCED_LEADER_EPOCH", <<>>)
          [] r.epoch >= s.epoch /\ r.type = "Vote" ->
               LET t == Learn(s, r.epoch, 0)
               IN IF t.role = "Unattached" /\ (t.voted = r.from \/ (t.voted = 0 /\ AtLeast(r.data, End(t.log))))
                  THEN Answer([t EXCEPT !.voted = r.from], "Granted", <<>>)
                  ELSE Answer(t, "Refused", <<>>)
          [] r.epoch >= s.epoch /\ r.type = "Begin" -> Answer(Learn(s, r.epoch, r.from), "NONE", <<>>)
          [] r.epoch >= s.epoch /\ r.type = "End" ->
               LET t == Learn(s, r.epoch, r.from)
               IN Then(t, IF r.data \in {<<>>, <<s.id>>} THEN Stand(t, t.epoch + 1) ELSE t, "NONE", <<>>)
          [] r.epoch >= s.epoch /\ r.type = "Fetch" ->
               LET offset == r.data[2]
                   mine == EndOf(s.log, r.data[1])
               IN IF s.role # "Leader" THEN Answer(s, "NOT_LEADER_OR_FOLLOWER", <<>>)
                  ELSE IF mine[1] # r.data[1] \/ mine[2] < offset THEN Answer(s, "Diverges", mine)
                  ELSE \E last \in Min(offset + 1, Len(s.log))..Len(s.log) :  \* a batch of any size
                         Answer(Commit([s EXCEPT !.fetched[r.from] = offset]), "Entries",
                                SubSeq(s.log, offset + 1, last))

Truncate(log, p) ==
  LET mine == EndOf(log, p[1]) IN SubSeq(log, 1, IF mine[1] = p[1] THEN Min(mine[2], p[2]) ELSE mine[2])

Hear(a) ==
  LET r == a.request
      s == [server[r.from] EXCEPT !.open = @ \ {r}]
      t == Learn(s, a.epoch, a.leader)
      Go(next) == Step(next, s.open, {}, {a}, {})
  IN /\ IF r \notin server[r.from].open THEN Go(s)
        ELSE IF t # s THEN Go(t)
        ELSE CASE a.result = "Granted" ->
                    Go(IF IsMajority(s.votes \cup {r.to}) THEN Lead(s) ELSE [s EXCEPT !.votes = @ \cup {r.to}])
               [] a.result = "Entries" ->
                    LET log == s.log \o a.data
                    IN Go(Fetching([s EXCEPT !.log = log, !.hw = IF a.hw = 0 THEN @ ELSE Min(a.hw, Len(log))]))
               [] a.result = "Diverges" -> Go(Fetching([s EXCEPT !.log = Truncate(@, a.data)]))
               [] OTHER -> Go(IF r.type = "Fetch" THEN Fetching(s) ELSE s)

Next == \/ \E i \in Servers : Timeout(i) \/ Resign(i) \/ Write(i) \/ Restart(i)
        \/ \E r \in requests : Serve(r)
        \/ \E a \in replies : Hear(a)

Bound == \A i \in Servers : server[i].epoch <= MaxEpoch /\ Len(server[i].log) <= MaxLog

\* The part of each server's state that the driver observes.
seen == [i \in Servers |-> LET s == server[i] IN
          [role |-> s.role, epoch |-> s.epoch, leader |-> s.leader, log |-> s.log, hw |-> s.hw, told |-> s.told]]

OneLeader == \A i, j \in Servers : LET s == server[i]  t == server[j] IN
               s.epoch = t.epoch /\ s.leader # 0 /\ t.leader # 0 => s.leader = t.leader
CommitsAgree == \A i, j \in Servers : LET s == server[i]  t == server[j] IN
                  \A k \in 1..Min(s.hw, t.hw) : s.log[k] = t.log[k]
=============================================================================
