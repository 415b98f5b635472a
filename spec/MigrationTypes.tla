--------------------------- MODULE MigrationTypes ---------------------------
(***************************************************************************)
(* The type invariant of Migration. Module State says what each field      *)
(* means. TLC cannot enumerate these types, so they are predicates. No     *)
(* other module extends this one, so that a user's module may have its own *)
(* TypeOK.                                                                 *)
(***************************************************************************)
EXTENDS Liveness

(* Whether f is a function from a subset of `keys` to values that satisfy  *)
(* Is. IsSeq is the same for a sequence.                                   *)
LOCAL IsMap(f, keys, Is(_)) == DOMAIN f \subseteq keys /\ \A k \in DOMAIN f : Is(f[k])
LOCAL IsSeq(s, Is(_)) == DOMAIN s = 1..Cardinality(DOMAIN s) /\ \A i \in DOMAIN s : Is(s[i])
LOCAL MapsTo(f, keys, values) == IsMap(f, keys, LAMBDA v : v \in values)

(* Whether a record has exactly the fields `required`, and some `optional`. *)
LOCAL HasFields(x, required, optional) == DOMAIN x \ optional = required

(* Whether the optional field `name` is absent, or satisfies Is. *)
LOCAL IfPresent(x, name, Is(_)) == name \in DOMAIN x => Is(x[name])

LOCAL RankOrNone == Ranks \cup {NoRank}
LOCAL AuthPairs == (Ranks \cup {NoRank, Unknown}) \X (Ranks \cup {Unknown})
LOCAL RankStates == {"failed", "stopped", "starting"} \cup Recovering \cup Serving
LOCAL IsBoundsByRoot(f) == MapsTo(f, Dirs, SUBSET Dirs)
LOCAL IsByClient(f, values) == IsMap(f, Dirs, LAMBDA caps : MapsTo(caps, Clients, values))

LOCAL ExportedCap == [capId : Nat, seq : Nat, mseq : Nat, instance : Nat]
LOCAL ImportedCap == [capId : Nat, issueSeq : Nat, mseq : Nat, instance : Nat]

LOCAL MdsMaps ==
    [epoch : Nat, state : [Ranks -> RankStates], incarnation : [Ranks -> Nat], targets : [Ranks -> SUBSET Ranks]]

---------------------------------------------------------------------------
(* Messages. Module MdsMessages says which fields each type has. *)

LOCAL IsMessageField(type, name, x) ==
    CASE name = "type" -> x \in STRING
      [] name = "seq" -> x \in Int
      [] name \in {"epoch", "sender", "receiver", "tid", "nonce", "mseq", "capId", "instance"} ->
             x \in Nat
      [] name \in {"success", "wantsAck", "last", "wouldblock", "readonly", "wantsBaseDir", "error", "found",
                   "strong", "release"} -> x \in BOOLEAN
      [] name \in {"dir", "base", "container"} -> x \in Dirs
      [] name = "want" -> x \in Dirs \cup {NoDir}
      [] name \in {"bounds", "empty", "wants", "pinned", "inodes"} -> x \subseteq Dirs
      [] name = "bystanders" -> x \subseteq Ranks
      [] name = "hint" -> x \in RankOrNone \cup {Unknown}
      [] name \in {"oldAuth", "newAuth"} -> x \in AuthPairs
      [] name \in {"trace", "dirs"} -> MapsTo(x, Dirs, Nat)
      [] name = "replicas" -> IsMap(x, Dirs, LAMBDA nonces : MapsTo(nonces, Ranks, Nat))
      [] name \in {"subtrees", "ambiguousImports"} -> IsBoundsByRoot(x)
      [] name = "capIds" -> MapsTo(x, Clients, Nat)
      [] name = "peer" -> x \in [capId : Nat, seq : Nat, mseq : Nat, rank : RankOrNone, instance : Nat]
      [] name = "imported" ->
             IF type = "MExportCapsAck" THEN MapsTo(x, Clients, ImportedCap) ELSE IsByClient(x, ImportedCap)
      [] name = "caps" ->
             CASE type = "MExportDir" -> IsByClient(x, ExportedCap)
               [] type = "MExportCaps" -> MapsTo(x, Clients, ExportedCap)
               [] type = "MMDSCacheRejoin" -> IsByClient(x, Nat)
               [] OTHER -> MapsTo(x, Dirs, Nat)
      [] OTHER -> FALSE

LOCAL IsMessage(x) == \A name \in DOMAIN x : IsMessageField(x.type, name, x[name])

---------------------------------------------------------------------------
(* Migrations. The fields of an entry depend on its phase. *)

LOCAL IsRemote(x) ==
    /\ DOMAIN x = DOMAIN NoRemote
    /\ MapsTo(x.pinned, Ranks, SUBSET Dirs) /\ x.asked \subseteq Dirs
    /\ x.waitingOnSlave \subseteq Ranks /\ x.aborted \in BOOLEAN

LOCAL ExportFields ==
    [LOCKING |-> {"remote"}, DISCOVERING |-> {"remote", "remoteWaiters"}, FREEZING |-> {"remoteWaiters"},
     PREPPING |-> {"warningAckWaiting", "notifyAckWaiting"},
     WARNING |-> {"warningAckWaiting", "notifyAckWaiting"},
     CANCELLING |-> {"warningAckWaiting", "notifyAckWaiting"}, EXPORTING |-> {"notifyAckWaiting"},
     LOGGINGFINISH |-> {"notifyAckWaiting", "peerImported"}, NOTIFYING |-> {"notifyAckWaiting", "peerImported"}]

LOCAL IsExport(e) ==
    /\ e.state \in DOMAIN ExportFields
    /\ DOMAIN e = {"state", "peer", "tid", "pins"} \cup ExportFields[e.state]
    /\ e.peer \in Ranks /\ e.tid \in Nat /\ e.pins \subseteq Dirs
    /\ IfPresent(e, "remote", IsRemote)
    /\ IfPresent(e, "remoteWaiters", LAMBDA x : x \in BOOLEAN)
    /\ IfPresent(e, "warningAckWaiting", LAMBDA x : x \subseteq RankOrNone)
    /\ IfPresent(e, "notifyAckWaiting", LAMBDA x : x \subseteq Ranks)
    /\ IfPresent(e, "peerImported", LAMBDA x : IsByClient(x, ImportedCap))

LOCAL ImportFields ==
    LET prep == {"bounds", "bystanders"}
    IN [DISCOVERING |-> {}, DISCOVERED |-> {}, PREPPING |-> prep, PREPPED |-> prep, ABORTING |-> prep,
        LOGGINGSTART |-> prep \cup {"peerExports"}, ACKING |-> prep \cup {"peerExports", "sessions"},
        FINISHING |-> prep \cup {"peerExports"}, ANNOUNCING |-> prep \cup {"peerExports"}]

LOCAL IsImport(e) ==
    /\ e.state \in DOMAIN ImportFields
    /\ DOMAIN e = {"state", "peer", "tid"} \cup ImportFields[e.state]
    /\ e.peer \in Ranks /\ e.tid \in Nat
    /\ IfPresent(e, "bounds", LAMBDA x : x \subseteq Dirs)
    /\ IfPresent(e, "bystanders", LAMBDA x : x \subseteq Ranks)
    /\ IfPresent(e, "peerExports", LAMBDA x : IsByClient(x, ExportedCap))
    /\ IfPresent(e, "sessions", LAMBDA x : MapsTo(x, Clients, Nat))

LOCAL IsQueue(q) ==
    /\ DOMAIN q = DOMAIN NoQueue
    /\ q.entries \in Seq([dir : Dirs, dest : Ranks])
    /\ {q.gen, q.locking, q.exporting, q.maxSize} \subseteq Nat
    /\ MapsTo(q.sizes, Dirs, Nat) /\ MapsTo(q.parents, Dirs, Nat)
    /\ MapsTo(q.splits, Nat, [dir : Dirs, dest : Ranks, pending : Nat, gen : Nat, restart : BOOLEAN])

LOCAL IsRequests(x) ==
    /\ HasFields(x, DOMAIN NoRequests, {"scatters"})
    /\ IsMap(x.aborted, Nat, LAMBDA a :
           /\ DOMAIN a = {"dir", "pins", "remote", "awaited"}
           /\ a.dir \in Dirs /\ a.pins \subseteq Dirs /\ IsRemote(a.remote) /\ a.awaited \in RankOrNone)
    /\ x.granted \subseteq [rank : Ranks, tid : Nat, dir : Dirs]
    /\ IfPresent(x, "scatters", LAMBDA s : MapsTo(s, Dirs, SUBSET Ranks))

---------------------------------------------------------------------------
(* The other parts of a rank. *)

LOCAL IsDirfrag(x) ==
    /\ DOMAIN x = DOMAIN ReplicaDirfrag(Inherit, 0)
    /\ x.dirAuth \in AuthPairs /\ {x.auth, x.frozen} \subseteq BOOLEAN /\ MapsTo(x.replicas, Ranks, Nat)
    /\ {x.nonce, x.authPins} \subseteq Nat /\ x.freeze \in Dirs \cup {NoDir}
    /\ x.state \subseteq {"EXPORTING", "EXPORTBOUND", "IMPORTING", "IMPORTBOUND", "AUXSUBTREE", "EMPTY",
                          "EXPORTINGCAPS"}

LOCAL IsContext(c) ==
    CASE c.kind \in {"ResumeExportDiscover", "ResumeExportPrep", "RetryDiscover", "RetrySlaveAuthPin",
                     "RetryExportDir"} ->
             DOMAIN c = {"kind", "from", "message"} /\ c.from \in Ranks /\ IsMessage(c.message)
      [] c.kind \in {"RetryCapRelease", "RetryClientSession"} ->
             DOMAIN c = {"kind", "client", "message"} /\ c.client \in Clients /\ IsMessage(c.message)
      [] OTHER -> \/ c \in [kind : {"DispatchExportDir"}, dir : Dirs, tid : Nat, count : Nat]
                  \/ c \in [kind : {"ExportFrozen"}, dir : Dirs, tid : Nat]
                  \/ c \in [kind : {"RetryRequest", "RetryDiscoverPath"}, dir : Dirs, want : Dirs]
                  \/ c \in [kind : {"EndLookUp"}, dir : Dirs]

LOCAL IsWaiter(w) ==
    /\ DOMAIN w = {"on", "dirs", "context"}
    /\ w.on \in {"Frozen", "Unfreeze", "SingleAuth", "Dentry", "Dir", "Lock", "Scatter", "Map", "Created",
                 "Active", "Connection"}
    /\ w.dirs \subseteq Dirs /\ IsContext(w.context)

LOCAL IsDurable(x) == MapsTo(x, Dirs, {"owned", "ambiguous"})

LOCAL IsEntry(e) ==
    CASE e.kind = "EImportStart" ->
             /\ DOMAIN e = {"kind", "dir", "bounds", "from", "sessions"}
             /\ e.dir \in Dirs /\ e.bounds \subseteq Dirs /\ e.from \in Ranks /\ MapsTo(e.sessions, Clients, Nat)
      [] e.kind = "ESessions" ->
             /\ DOMAIN e = {"kind", "dir", "from", "sessions", "caps"}
             /\ e.dir \in Dirs /\ e.from \in Ranks
             /\ MapsTo(e.sessions, Clients, Nat) /\ MapsTo(e.caps, Clients, ExportedCap)
      [] e.kind = "ERejoinSessions" -> DOMAIN e = {"kind", "sessions"} /\ MapsTo(e.sessions, Clients, Nat)
      [] e.kind = "ESubtreeMap" ->
             DOMAIN e = {"kind", "dirs", "imports"} /\ IsDurable(e.dirs) /\ e.imports \subseteq Dirs
      [] OTHER -> \/ e \in [kind : {"ExportGo"}, dir : Dirs, tid : Nat]
                  \/ e \in [kind : {"EExport"}, dir : Dirs, bounds : SUBSET Dirs]
                  \/ e \in [kind : {"EImportFinish"}, dir : Dirs, bounds : SUBSET Dirs, success : BOOLEAN]
                  \/ e \in [kind : {"ESession"}, client : Clients, open : BOOLEAN, stateSeq : Nat]

LOCAL IsRecovery(x) ==
    /\ HasFields(x, DOMAIN NoRecovery, {"openInos", "snapTable", "resolveDone", "rejoinEnded", "deferred"})
    /\ {x.recoverySet, x.resolveGather, x.rejoinGather, x.rejoinSent, x.rejoinAckGather, x.rejoinAckSent}
           \subseteq SUBSET Ranks
    /\ IsMap(x.otherAmbiguousImports, Ranks, IsBoundsByRoot)
    /\ {x.resolvesPending, x.rejoinsPending} \subseteq BOOLEAN
    /\ \A flag \in DOMAIN x \cap {"resolveDone", "rejoinEnded"} : x[flag]
    /\ IfPresent(x, "openInos", LAMBDA f :
           MapsTo(f, Dirs, [checking : RankOrNone, checked : SUBSET Ranks,
                            hint : RankOrNone, owner : RankOrNone]))
    /\ IfPresent(x, "snapTable", LAMBDA t : t \in [awaited : BOOLEAN, queries : Nat, resolves : BOOLEAN])
    /\ IfPresent(x, "deferred", LAMBDA f : IsMap(f, Ranks, LAMBDA s : IsSeq(s, IsMessage)))

LOCAL IsSession(s) ==
    /\ HasFields(s, DOMAIN NewSession, {"closeDeferred"})
    /\ s.state \in {"opening", "open", "stale", "closing", "killing"}
    /\ {s.stateSeq, s.importing, s.pushSeq} \subseteq Nat /\ s.connected \in BOOLEAN
    /\ IsSeq(s.outbox, IsMessage) /\ s.flushes \subseteq [seq : Int, dir : Dirs \cup {NoDir}, tid : Nat]

LOCAL IsSessionMap(x) ==
    /\ HasFields(x, DOMAIN NoSessions, {"blacklist"})
    /\ IsMap(x.sessions, Clients, IsSession)
    /\ IsByClient(x.caps, [capId : Nat, seq : Nat, mseq : Nat, importing : BOOLEAN])
    /\ x.lastCapId \in Nat /\ MapsTo(x.importingCaps, Dirs, Nat) /\ MapsTo(x.durable, Clients, BOOLEAN)
    /\ IsByClient(x.reconnected, Nat)
    /\ {x.reconnectGather, x.evicted, x.rejoin.clients, x.rejoin.sessions} \subseteq SUBSET Clients
    /\ IsMap(x.rejoin.capImports, Dirs, LAMBDA f : IsMap(f, Clients, LAMBDA ids : MapsTo(ids, Ranks, Nat)))
    /\ IfPresent(x, "blacklist", LAMBDA S : S \subseteq Clients)

LOCAL IsMds(m) ==
    /\ HasFields(m, DOMAIN Blank(RootRank), {"discovers"})
    /\ m.map \in MdsMaps /\ {m.incarnation, m.lastTid, m.importing} \subseteq Nat
    /\ {m.draining, m.askedToStop, m.readonly, m.halted} \subseteq BOOLEAN
    /\ {m.durableError, m.assertion} \subseteq STRING
    /\ IsMap(m.cache, Dirs, IsDirfrag) /\ MapsTo(m.inodes, Dirs, SUBSET {"IMPORTING", "STICKY"})
    /\ IsMap(m.exports, Dirs, IsExport) /\ IsQueue(m.exportQueue) /\ IsRequests(m.remoteRequests)
    /\ IsMap(m.imports, Dirs, IsImport) /\ IsBoundsByRoot(m.ambiguousImports)
    /\ IsSeq(m.contexts, IsContext) /\ IsSeq(m.waiting, IsWaiter)
    /\ IsSeq(m.journal, IsEntry) /\ IsDurable(m.durable)
    /\ IsRecovery(m.recovery) /\ IsSessionMap(m.sessionMap)
    /\ IsMap(m.delayedExpires, Dirs, LAMBDA s : IsSeq(s, LAMBDA x : x.from \in Ranks /\ IsMessage(x.message)))
    /\ m.flushes \subseteq [dir : Dirs, tid : Nat]
    /\ {m.durableImports, m.clientPins, m.uncommitted} \subseteq SUBSET Dirs
    /\ MapsTo(m.locked, Dirs, BOOLEAN) /\ MapsTo(m.requests, Dirs, Ranks)
    /\ MapsTo(Discovers(m), Ranks, Seq([base : Dirs, wantsBaseDir : BOOLEAN, want : Dirs \cup {NoDir}]))

---------------------------------------------------------------------------
LOCAL IsClient(k) ==
    /\ HasFields(k, {"sessions", "caps", "authCap", "instances", "unheard", "gone"},
                 {"pushes", "unmounting", "blacklisted"})
    /\ MapsTo(k.sessions, Ranks, {"opening", "open", "OpenMdsSessionAddress", "AddUpdateCapId"})
    /\ IsMap(k.caps, Dirs, LAMBDA caps : MapsTo(caps, Ranks, [capId : Nat, seq : Nat, mseq : Nat]))
    /\ MapsTo(k.authCap, Dirs, Ranks) /\ MapsTo(k.instances, Ranks, Nat)
    /\ k.unheard \subseteq Dirs /\ k.gone \in BOOLEAN
    /\ \A flag \in DOMAIN k \cap {"unmounting", "blacklisted"} : k[flag]
    /\ IfPresent(k, "pushes", LAMBDA f : f \in [Ranks -> Nat])

TypeOK ==
    /\ DOMAIN mds = Ranks /\ \A r \in Ranks : mds[r].rank = r /\ IsMds(mds[r])
    /\ \A p \in Ranks, q \in Ranks : IsSeq(net[p][q], IsMessage)
    /\ maps \in [Ranks -> Seq(MdsMaps)]
    /\ monitor.map \in MdsMaps /\ MapsTo(monitor.asked, Ranks, RankStates)
    /\ DOMAIN clients = Clients /\ \A c \in Clients : IsClient(clients[c])
    /\ \A c \in Clients, r \in Ranks : IsSeq(calls[c][r].up, IsMessage) /\ IsSeq(calls[c][r].down, IsMessage)
    /\ MapsTo(budget, STRING, Nat)
=============================================================================
