---------------------------- MODULE Environment -----------------------------
(***************************************************************************)
(* Environment actions: the balancer requests exports, clients make        *)
(* requests, and ranks trim their caches. These actions are not fair, so   *)
(* they may never happen, and a budget bounds each of them. The actions    *)
(* that end a request are weakly fair.                                     *)
(***************************************************************************)
EXTENDS Stopping

(***************************************************************************)
(* ExportDir(r, d, p)      WHO: balancer      -> LOCKING                   *)
(* CEPH: export_dir                                                        *)
(* The balancer of r exports d to p.                                       *)
(***************************************************************************)
ExportDir(r, d, p) ==
    LET m == mds[r]
    IN /\ Spend("exports")
       /\ <<r, d, p>> \in Tree.exports
       /\ Idle(r)
       /\ d \in Held(m)
       /\ m.cache[d].auth
       /\ MayExport(m, d, p)
       /\ Act(r, StartExport(Begin(m), d, p))

(***************************************************************************)
(* ExportDirNicely(r, d, p)      WHO: balancer                             *)
(* CEPH: export_dir_nicely                                                 *)
(* The balancer of r queues the export of d to p. The export begins when   *)
(* the size limit of r allows it.                                          *)
(***************************************************************************)
ExportDirNicely(r, d, p) ==
    LET m == mds[r]
    IN /\ Spend("queued")
       /\ <<r, d, p>> \in Tree.exports
       /\ Idle(r) /\ State(m) = "active"
       /\ d \in Held(m)
       /\ m.cache[d].auth
       /\ Act(r, Enqueue(Begin(m), d, p))

(***************************************************************************)
(* ClearExportQueue(r)      WHO: balancer                                  *)
(* CEPH: clear_export_queue                                                *)
(* The balancer empties the export queue before it rebalances.             *)
(***************************************************************************)
ClearExportQueue(r) ==
    /\ Spend("clears")
    /\ Idle(r) /\ State(mds[r]) = "active"
    /\ Act(r, EmptyQueue(Begin(mds[r])))

(***************************************************************************)
(* HandleConfChange(r, n)      WHO: the administrator                      *)
(* CEPH: handle_conf_change                                                *)
(* The administrator sets mds_max_export_size, the size at which an export *)
(* is split, to n.                                                         *)
(***************************************************************************)
HandleConfChange(r, n) ==
    LET resized == [mds[r] EXCEPT !.exportQueue.maxSize = n]
    IN /\ Spend("resizes")
       /\ Idle(r)
       /\ n # mds[r].exportQueue.maxSize
       /\ Act(r, IF ResumeAfterResize THEN MaybeDoQueuedExport(Begin(resized)) ELSE Begin(resized))

(***************************************************************************)
(* PinSubtree(r, d), UnpinSubtree(r, d)      WHO: balancer                 *)
(* CEPH: MDBalancer::handle_export_pins                                    *)
(* The administrator has pinned d to its owner, which makes d the root of  *)
(* a subtree that does not merge. When the pin is removed, the subtree may *)
(* merge again. Both wait for the end of a freeze. The pins of the         *)
(* topology never change, and only they forbid exports.                    *)
(***************************************************************************)
LOCAL MayRepin(m, d) == State(m) \in Serving /\ d \in Held(m) /\ CanAuthPin(m, d)
LOCAL IsAux(m, d) == "AUXSUBTREE" \in m.cache[d].state

PinSubtree(r, d) ==
    LET m == mds[r]
    IN /\ SpendOptional("repins")
       /\ MayRepin(m, d) /\ ~IsAux(m, d)
       /\ d \in DOMAIN Tree.settings.exportPins => ExportPin(d) = r
       /\ Act(r, AdjustSubtreeAuth(Flag(Begin(m), d, "AUXSUBTREE"), d, Sole(r)))

UnpinSubtree(r, d) ==
    LET m == mds[r]
    IN /\ SpendOptional("repins")
       /\ MayRepin(m, d) /\ IsAux(m, d)
       /\ d \notin DOMAIN Tree.settings.exportPins
       /\ Act(r, TrySubtreeMerge(Unflag(Begin(m), d, "AUXSUBTREE"), d))

(***************************************************************************)
(* AuthPin(r, d), AuthUnpin(r, d)      WHO: a client's request             *)
(* CEPH: CDir::auth_pin, auth_unpin                                        *)
(* A request auth-pins d while it works in d, and unpins d when it ends.   *)
(***************************************************************************)
AuthPin(r, d) ==
    LET m == mds[r]
    IN /\ Spend("pins")
       /\ ServesClients(r)
       /\ d \in Held(m) /\ CanAuthPin(m, d) /\ d \notin m.clientPins
       /\ Act(r, AuthPinOn(Begin([m EXCEPT !.clientPins = @ \cup {d}]), d))

AuthUnpin(r, d) ==
    /\ d \in mds[r].clientPins
    /\ Act(r, AuthUnpinOn(Begin([mds[r] EXCEPT !.clientPins = @ \ {d}]), d))
    /\ UNCHANGED budget

(***************************************************************************)
(* EmptyDir(r, d)      WHO: a client's requests                            *)
(* CEPH: CDir::unlink_inode                                                *)
(* Clients remove the last entry of d. If the rank fails later, the model  *)
(* assumes that some of these removals were not durable.                   *)
(***************************************************************************)
EmptyDir(r, d) ==
    LET m == mds[r]
    IN /\ Spend("empties")
       /\ ServesClients(r)
       /\ \A x \in Dirs : Parent[x] # d
       /\ d \in Held(m) /\ CanAuthPin(m, d) /\ ~IsEmpty(m, d)
       /\ ~m.readonly
       /\ Act(r, Begin([m EXCEPT !.cache[d].state = @ \cup {"EMPTY"}]))

(***************************************************************************)
(* TakeLock(r, d), ReleaseLock(r, d)      WHO: a client's request          *)
(* CEPH: Locker::acquire_locks, drop_locks                                 *)
(* A request takes a lock on the inode of d that a migration would need,   *)
(* and an auth pin if this rank owns the inode. It cannot take a lock that *)
(* a migration holds. When the request ends, the exports that wait for the *)
(* lock are dispatched in the same step.                                   *)
(***************************************************************************)
LOCAL HeldByMigration(m, d) ==
    \/ \E x \in DOMAIN m.exports :
           /\ m.exports[x].state \notin {"LOCKING", "FREEZING", "CANCELLING"}
           /\ d \in Path[x] \cup Bounds(m, x)
    \/ d \in DOMAIN m.imports /\ m.imports[d].state \notin {"DISCOVERING", "DISCOVERED", "PREPPING"}

TakeLock(r, d) ==
    LET m == mds[r]
        auth == IsInodeAuth(m, d)
        locked == Begin([m EXCEPT !.locked = Put(@, d, auth)])
    IN /\ Spend("locks")
       /\ ServesClients(r)
       /\ d # Root /\ d \in DOMAIN m.inodes /\ d \notin DOMAIN m.locked
       /\ ~HeldByMigration(m, d)
       /\ auth => CanAuthPin(m, Parent[d])
       /\ Act(r, IF auth THEN AuthPinOn(locked, Parent[d]) ELSE locked)

(* Whether the lock on d is eventually released. A lock keeps its auth pin *)
(* while it waits for clients to return revoked caps. By default Nautilus  *)
(* never evicts a client that keeps such a cap and renews its session.     *)
RevocationEnds(d) == d \in Tree.settings.unanswered => EvictUnresponsive

ReleaseLock(r, d) ==
    LET m == mds[r]
        free == FinishWaiters(Begin([m EXCEPT !.locked = Drop(@, {d})]), "Lock", d)
    IN /\ d \in DOMAIN m.locked
       /\ RevocationEnds(d)
       /\ Act(r, IF m.locked[d] THEN AuthUnpinOn(free, Parent[d]) ELSE free)
       /\ UNCHANGED budget

(***************************************************************************)
(* ForceReadonly(r)      WHO: the object store                             *)
(* CEPH: MDCache::force_readonly                                           *)
(* The object store refuses a write of r, which becomes read-only: it      *)
(* neither begins an export nor accepts an import. Migrations in progress  *)
(* continue.                                                               *)
(***************************************************************************)
ForceReadonly(r) ==
    /\ Spend("errors")
    /\ ServesClients(r)
    /\ ~mds[r].readonly
    /\ LET m == [mds[r] EXCEPT !.readonly = TRUE] IN Act(r, [Begin(m) EXCEPT !.killed = HindersStop(m)])

(***************************************************************************)
(* RemoteWaiter(r, d)      WHO: another rank's request                     *)
(* CEPH: export_freeze_inc_num_waiters                                     *)
(* A request of another rank needs an auth pin in d, and waits for the     *)
(* freeze to end.                                                          *)
(***************************************************************************)
RemoteWaiter(r, d) ==
    LET m == mds[r]
    IN /\ Spend("waiters")
       /\ d \in DOMAIN m.exports /\ m.exports[d].state \in {"DISCOVERING", "FREEZING"}
       /\ Idle(r)
       /\ IsFreezing(m, d) /\ ~m.exports[d].remoteWaiters
       /\ Act(r, Begin([m EXCEPT !.exports[d].remoteWaiters = TRUE]))

(***************************************************************************)
(* DirCommitted(r, d)      WHO: the journal of r      CEPH: WAIT_CREATED   *)
(* The dentry of d's inode is committed.                                   *)
(***************************************************************************)
DirCommitted(r, d) ==
    LET m == mds[r]
    IN /\ d \in m.uncommitted
       /\ Act(r, Wake(Begin([m EXCEPT !.uncommitted = @ \ {d}]), "Created", d))
       /\ UNCHANGED budget

(***************************************************************************)
(* TrimDirfrag(r, d), TrimInode(r, d)      WHO: any rank                   *)
(* CEPH: MDCache::trim                                                     *)
(* The rank drops a replica that nothing in its cache needs.               *)
(***************************************************************************)
TrimDirfrag(r, d) ==
    /\ Spend("trims")
    /\ Idle(r) /\ State(mds[r]) = "active"
    /\ When(MayTrimDirfrag(mds[r], d))
    /\ Act(r, TrimDirfragNow(Begin(mds[r]), d))

TrimInode(r, d) ==
    /\ Spend("trims")
    /\ Idle(r) /\ State(mds[r]) = "active"
    /\ When(MayTrimInode(mds[r], d))
    /\ Act(r, TrimInodeNow(Begin(mds[r]), d))

(***************************************************************************)
(* TrimEmptyImport(r, d)      WHO: any rank      -> LOCKING                *)
(* CEPH: MDCache::trim, export_empty_import                                *)
(* The rank exports an empty subtree to the owner of its inode.            *)
(***************************************************************************)
TrimEmptyImport(r, d) ==
    /\ Spend("trims")
    /\ Idle(r) /\ State(mds[r]) = "active"
    /\ When(MayTrimEmptyImport(mds[r], d))
    /\ Act(r, ExportEmptyImport(Begin(mds[r]), d))

(***************************************************************************)
(* StartSegment(r)      WHO: any serving rank                              *)
(* CEPH: MDLog::start_new_segment, MDCache::create_subtree_map             *)
(* The rank starts a journal segment with an entry that holds its subtree  *)
(* map. A replay that reaches the entry compares it with the map that it   *)
(* has rebuilt. A rank that has closed its journal starts no segment.      *)
(***************************************************************************)
StartSegment(r) ==
    LET m == mds[r]
        doubtful == {d \in DOMAIN m.imports : m.imports[d].state \in {"LOGGINGSTART", "ACKING", "FINISHING", "ANNOUNCING"}}
        unsure == doubtful \cup DOMAIN m.ambiguousImports
        mine == {d \in Held(m) : AuthorityOf(m, d)[1] = r}
        standing(d) == IF SubtreeRoot(m, d) \in unsure THEN "ambiguous" ELSE "owned"
    IN /\ Spend("segments")
       /\ ServesClients(r) /\ ~IsCapped(m)
       /\ Act(r, Submit(Begin(m), [kind |-> "ESubtreeMap", dirs |-> TLCEval([d \in mine |-> standing(d)]),
                                   imports |-> {SubtreeRoot(m, d) : d \in mine} \cap unsure]))
=============================================================================
