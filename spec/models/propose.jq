# Prints the manifest with the counts, depths and graph hashes that `tern check --json` has found,
# for review as a diff. Violations stay as they are. docs/contributing.md has the commands.
#
# The input is manifest.json, and $results holds the lines that `tern check --json` has printed.
# Results of only some models will do. If you name models, check `--protocol reef` separately.

# Whether a result is complete, differs from the manifest, and shows no difference between the spec
# and the kernel. `equal` is null if only the kernel was explored.
def is_proposal: .verdict == "different" and .equal != false;

# An empty hash marks a model that is too large for TLC, and stays empty.
def updated($result):
  .distinct = $result.kernel.distinct
  | .transitions = $result.kernel.transitions
  | .depth = $result.kernel.depth
  | if .graphHash == "" or ($result.graphHash // "") == "" then . else .graphHash = $result.graphHash end;

reduce ($results[] | select(is_proposal)) as $result (.;
  (.models[] | select(.name == $result.model) | .[$result.protocol] | objects) |= updated($result))
