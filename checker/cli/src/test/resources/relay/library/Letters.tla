---- MODULE Letters ----
Question(round) == [mtype |-> "1a", stamp |-> <<round, FALSE>>]
Answer == [mtype |-> "1b"]
====
