------------------------ MODULE PropertiesOfClients -------------------------
(***************************************************************************)
(* Clients and ranks agree on sessions and caps.                           *)
(***************************************************************************)
EXTENDS PropertiesOfQuiescence
LOCAL INSTANCE PropertyPhases

(* The ranks that issued caps in d as replica holders in the initial       *)
(* state.                                                                  *)
LOCAL OnReplica(d) == {r \in Ranks : \E c \in Clients : d \in Elsewhere(c, r)}

(* Whether client k has released the file in d, as in HasReleased of       *)
(* module Clients.                                                         *)
LOCAL HasDropped(k, d) == d \in DOMAIN k.caps /\ k.caps[d] = Empty

(* Whether m is journaling caps on d that a replica holder has exported,   *)
(* and so has yet to answer.                                               *)
LOCAL LogsCapsOn(m, d) == \E i \in DOMAIN m.journal : m.journal[i].kind = "ESessions" /\ m.journal[i].dir = d

(* In a quiescent state, a mounted client and the owner of a directory     *)
(* agree on the client's cap: it has the same id, the same migration       *)
(* count, and no other issuer. A client that began with an auth cap still  *)
(* has one. Exempt are caps that replica holders issued initially, and     *)
(* clients whose session is being killed or has queued messages, which     *)
(* EvictionInv and SessionsAgreeInv check. A client may have no cap if it  *)
(* has released the file, or was told that the cap has ended: with an      *)
(* incarnation that had been replaced, or with its session at a replica    *)
(* holder. It then asks for a new cap when it needs one.                   *)
(* Without it: a client writes with a cap that no rank knows, or cannot    *)
(* write.                                                                  *)
CapsInv ==
    Quiet =>
        \A c \in Clients : \A d \in {d \in Dirs : FirstIssuers(c, d) # {}} :
            IsMounted(clients[c]) /\ (\A r \in Servers(mds) : ~IsToldLater(mds[r], c)) =>
            LET known == IF d \in DOMAIN clients[c].caps THEN clients[c].caps[d] ELSE Empty
                issuers == {r \in Servers(mds) : c \in DOMAIN CapsOn(mds[r], d)}
                agrees(r) ==
                    LET cap == CapsOn(mds[r], d)[c]
                    IN /\ d \in Held(mds[r])
                       /\ cap.importing => \E q \in Servers(mds) \ {r} : LogsCapsOn(mds[q], d)
                       /\ mds[r].cache[d].auth \/ r \in OnReplica(d)
                       /\ cap.capId = known[r].capId /\ cap.mseq = known[r].mseq
            IN /\ Cardinality(issuers \ OnReplica(d)) <= 1
               /\ issuers = {} => d \in clients[c].unheard \/ HasDropped(clients[c], d)
               /\ issuers \ OnReplica(d) # {} /\ d \in Tree.clients[c].caps => d \in DOMAIN clients[c].authCap
               /\ DOMAIN known = issuers
               /\ \A r \in issuers : agrees(r)

(* A rank that may change a file knows the cap of every mounted client     *)
(* that has an auth cap on the file, or began with one and has not         *)
(* released the file.                                                      *)
(* Without it: one client's cached writes are lost, or overwrite those of  *)
(* another client.                                                         *)
KnownCapInv ==
    \A c \in {c \in Clients : IsMounted(clients[c])} :
        \A d \in Tree.clients[c].caps \cup DOMAIN clients[c].authCap : \A r \in Servers(mds) :
            d \in Held(mds[r]) /\ CanAuthPin(mds[r], d) /\ ~HasDropped(clients[c], d) =>
                c \in DOMAIN CapsOn(mds[r], d)

(* Every cap that a rank has issued belongs to one of its sessions.        *)
(* Without it: nothing removes the cap, and the next export of its file    *)
(* crashes the server.                                                     *)
CapSessionInv == \A r \in Ranks : ClientsIn(mds[r], Dirs) \subseteq DOMAIN Sessions(mds[r])

(* Whether every client with a cap in d began with an auth cap. A cap that *)
(* was gathered from a replica holder need not become one.                 *)
LOCAL AllBeganWithAuthCap(d) == \A c \in Clients : FirstIssuers(c, d) # {} => d \in Tree.clients[c].caps

(* A mounted client's caps for one file have distinct migration counts,    *)
(* and one of them is its auth cap. Caps issued by replica holders are     *)
(* ignored. A file with such caps is exempt once a rank has restarted:     *)
(* Ceph then ensures this only when its messages have arrived, which       *)
(* CapsInv checks.                                                         *)
(* Without it: a client cannot tell which of its caps is authoritative.    *)
ClientCapsInv ==
    \A c \in {c \in Clients : IsMounted(clients[c])} :
        LET k == clients[c]
            owned(d) == DOMAIN k.caps[d] \ OnReplica(d)
        IN /\ \A d \in DOMAIN k.authCap : HasCap(k, d, k.authCap[d])
           /\ \A d \in {d \in DOMAIN k.caps : OnReplica(d) = {} \/ k.instances = Empty} :
                  /\ \A r \in owned(d), p \in owned(d) : r # p => k.caps[d][r].mseq # k.caps[d][p].mseq
                  /\ owned(d) # {} /\ AllBeganWithAuthCap(d) => d \in DOMAIN k.authCap

LOCAL LogsImportFor(m, c) ==
    \E i \in DOMAIN m.journal : m.journal[i].kind = "EImportStart" /\ c \in DOMAIN m.journal[i].sessions

(* In a quiescent state, a session that is open at a rank is also open at  *)
(* its mounted client, and has no queued messages. A session is exempt     *)
(* while an import is being journaled for it, since its client cannot be   *)
(* evicted until then.                                                     *)
(* Without it: the client does not renew the session, and is evicted after *)
(* minutes.                                                                *)
SessionsAgreeInv ==
    Quiet =>
        \A c \in {c \in Clients : IsMounted(clients[c])} : \A r \in Servers(mds) :
            HasSession(mds[r], c) /\ Sessions(mds[r])[c].state = "open" /\ ~LogsImportFor(mds[r], c) =>
                /\ Sessions(mds[r])[c].outbox = <<>>
                /\ r \in DOMAIN clients[c].sessions /\ clients[c].sessions[r] = "open"

(* No live client is evicted.                                              *)
(* Without it: a client loses its mount and any data that it has not       *)
(* written back.                                                           *)
EvictionInv == \A r \in Ranks : mds[r].sessionMap.evicted = {}

(* In a quiescent state, an unmounting client has no session left with an  *)
(* active rank, unless that rank has pending journal entries or the client *)
(* is blacklisted.                                                         *)
(* Without it: an unmount never returns.                                   *)
UnmountInv ==
    \A c \in Clients :
        (IsUnmounting(clients[c]) /\ ~IsBlacklisted(clients[c]) /\ Quiet) =>
            \A r \in DOMAIN clients[c].sessions : State(mds[r]) = "active" => mds[r].journal # <<>>

(* A rank that knows a client to be blacklisted keeps its session only     *)
(* while an import marks the session.                                      *)
(* Without it: an evicted client keeps its caps, and other clients wait    *)
(* for them.                                                               *)
BlacklistInv == \A r \in Servers(mds) : \A c \in Blacklist(mds[r]) : ~IsKillable(mds[r], c)

LOCAL SessionsIn(m, state) == {c \in DOMAIN Sessions(m) : Sessions(m)[c].state = state}

(* Whether a rank may change its blacklist and its sessions from those of  *)
(* m to those of n.                                                        *)
LOCAL KeepsBlacklist(m, n) ==
    (~n.halted /\ n.incarnation = m.incarnation) =>
        /\ Blacklist(m) \subseteq Blacklist(n)
        /\ n.incarnation = 1 =>
               SessionsIn(n, "killing") \subseteq SessionsIn(m, "killing") \cup SessionsIn(m, "stale") \cup Blacklist(n)

(* A running rank never removes a client from its blacklist. It kills a    *)
(* session only if the session is stale or the client is on that list. A   *)
(* restarted rank may also kill the session of a client that did not       *)
(* reconnect.                                                              *)
(* Without it: a blacklisted client opens a new session, or receives caps. *)
BlacklistProp == [][Clients # {} => \A r \in Ranks : KeepsBlacklist(mds[r], mds'[r])]_mds

(* A rank discards a client's caps only after fencing it, which it does by *)
(* killing the session. So a session that is closing has no caps; in       *)
(* reconnect the caps are unknown, so the rank must own nothing. Ceph      *)
(* intends three exceptions, in which it tells the client instead: the     *)
(* client has asked to close, the rank is stopping, or the rank denies a   *)
(* reconnect.                                                              *)
(* Without it: a delayed write of a client that was cut off overwrites     *)
(* data that another client has synced.                                    *)
FencingInv ==
    \A r \in Ranks : \A c \in SessionsIn(mds[r], "closing") :
        LET m == mds[r]
        IN \/ Sessions(m)[c].connected \/ State(m) = "stopping"
           \/ /\ c \notin ClientsIn(m, Dirs)
              /\ State(m) = "reconnect" => \A d \in Held(m) : ~m.cache[d].auth

(* In a quiescent state, no mounted client is still opening a session with *)
(* an active rank, unless that rank has pending journal entries.           *)
(* Without it: the client's requests to that rank wait forever.            *)
SessionOpensInv ==
    Quiet =>
        \A c \in {c \in Clients : IsMounted(clients[c])} : \A r \in DOMAIN clients[c].sessions :
            clients[c].sessions[r] = "opening" /\ State(mds[r]) = "active" => mds[r].journal # <<>>
=============================================================================
