/// Checks the causes of violations, which show within a few steps, rather than their symptoms,
/// which may need several rare episodes. [LateMessageProperties] and [SubtreeMapsTest] check that
/// no late message changes what a rank owns. [CensusTest] checks what outlives its episode.
@org.jspecify.annotations.NullMarked
package tern.ceph.causes;
