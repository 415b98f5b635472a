----------------------------- MODULE Refinement -----------------------------
(***************************************************************************)
(* Another name for module Properties, which has the refinements           *)
(* HandoverProp and OwnershipProp. Modules of users extend it.             *)
(***************************************************************************)
EXTENDS Properties
=============================================================================
