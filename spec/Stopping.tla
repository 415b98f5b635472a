------------------------------ MODULE Stopping ------------------------------
(***************************************************************************)
(* A stopping rank exports its subtrees, drops its replicas and closes its *)
(* sessions.                                                               *)
(***************************************************************************)
EXTENDS MdsMap

(* The actions below are the parts of a stopping rank's periodic           *)
(* MDCache::shutdown_pass.                                                 *)

LOCAL Stopping(r) == State(mds[r]) = "stopping"

(* The rank to which a stopping rank exports d: the owner of d's inode if  *)
(* that rank is active, or else the owner of the root.                     *)
LOCAL DrainTarget(m, d) ==
    LET owner == InodeAuthority(m, d)[1]
    IN IF owner >= 0 /\ m.map.state[owner] = "active" THEN owner ELSE RootRank

(* Whether d is a subtree root that this rank owns and may export. *)
MayDrain(m, d) ==
    /\ m.cache[d].auth /\ m.cache[d].dirAuth = Sole(m.rank) /\ MayExport(m, d, DrainTarget(m, d))

LOCAL Drains(m) == {d \in Held(m) : MayDrain(m, d)}

(***************************************************************************)
(* ShutdownExport(r)      WHO: stopping rank                               *)
(* CEPH: MDCache::shutdown_pass, clear_export_queue, export_dir_nicely     *)
(* The rank empties its export queue, and then queues all its subtrees in  *)
(* the order of their names, each for the owner of its inode.              *)
(***************************************************************************)
ShutdownExport(r) ==
    LET m == mds[r]
        queue(t, d) == Enqueue(t, d, DrainTarget(m, d))
    IN /\ Spend("drains")
       /\ Stopping(r) /\ Idle(r)
       /\ Drains(m) # {}
       /\ Act(r, FoldDown(queue, EmptyQueue(Begin(m)), Drains(m)))

(***************************************************************************)
(* ShutdownTrimDirfrag(r, d), ShutdownTrimInode(r, d)   WHO: stopping rank *)
(* CEPH: MDCache::shutdown_pass, trim                                      *)
(* The rank drops the replicas that nothing in its cache needs.            *)
(***************************************************************************)
ShutdownTrimDirfrag(r, d) ==
    /\ Stopping(r) /\ Idle(r)
    /\ When(MayTrimDirfrag(mds[r], d))
    /\ Act(r, TrimDirfragNow(Begin(mds[r]), d))
    /\ UNCHANGED budget

ShutdownTrimInode(r, d) ==
    /\ Stopping(r) /\ Idle(r)
    /\ When(MayTrimInode(mds[r], d))
    /\ Act(r, TrimInodeNow(Begin(mds[r]), d))
    /\ UNCHANGED budget

(***************************************************************************)
(* ShutdownTrimEmptyImport(r, d)      WHO: stopping rank                   *)
(* CEPH: MDCache::shutdown_pass, trim                                      *)
(* The rank exports an empty subtree immediately, bypassing the queue.     *)
(***************************************************************************)
ShutdownTrimEmptyImport(r, d) ==
    /\ Spend("drains")
    /\ Stopping(r) /\ Idle(r)
    /\ When(MayTrimEmptyImport(mds[r], d))
    /\ Act(r, ExportEmptyImport(Begin(mds[r]), d))

(***************************************************************************)
(* ShutdownSessions(r)      WHO: stopping rank                             *)
(* CEPH: MDCache::shutdown_pass, Server::terminate_sessions                *)
(* The rank owns no subtree any more, and closes all sessions.             *)
(***************************************************************************)
MayTerminate(m) ==
    /\ \A d \in Held(m) : ~m.cache[d].auth
    /\ \E c \in DOMAIN Sessions(m) : Sessions(m)[c].state \in {"opening", "open", "stale"}
    /\ UnconfirmedClients(m) = {}
    /\ AwaitImportedSessions =>
           m.imports = Empty /\ \A c \in DOMAIN Sessions(m) : Sessions(m)[c].importing = 0
    /\ "AwaitCapExports" \in Repairs =>
           \A d \in DOMAIN m.sessionMap.caps : \A c \in DOMAIN CapsOn(m, d) : ~CapsOn(m, d)[c].importing

ShutdownSessions(r) ==
    /\ Stopping(r) /\ Idle(r)
    /\ MayTerminate(mds[r])
    /\ Act(r, TerminateSessions(Begin(mds[r])))
    /\ UNCHANGED budget

(***************************************************************************)
(* ShutdownPass(r)      WHO: stopping rank                                 *)
(* CEPH: MDCache::shutdown_pass                                            *)
(* The cache and the journal are empty, and no session is left. The rank   *)
(* requests the state stopped, and asserts that no migration is in         *)
(* progress. With the repair RespawnReadonly, a read-only rank that still  *)
(* owns a subtree halts instead.                                           *)
(***************************************************************************)
LOCAL Finished(m) == DOMAIN m.exports = {} /\ DOMAIN m.imports = {}

MayAskToStop(m) ==
    /\ Held(m) = {} /\ ~m.askedToStop /\ m.journal = <<>> /\ Sessions(m) = Empty
    /\ AwaitMigrations => Finished(m)

ShutdownPass(r) ==
    LET m == mds[r]
        respawns == "RespawnReadonly" \in Repairs /\ m.readonly /\ \E d \in Held(m) : m.cache[d].auth
        asked == Check(Begin([m EXCEPT !.askedToStop = TRUE]), Finished(m), "ShutdownPassMigration")
    IN /\ Stopping(r) /\ Idle(r)
       /\ When(MayAskToStop(m) \/ respawns)
       /\ Act(r, IF respawns THEN [Begin(m) EXCEPT !.killed = TRUE] ELSE AskFor(asked, "stopped"))
       /\ UNCHANGED budget
=============================================================================
