/**
 * Anti-entropy: owners compare their Merkle trees and merge the keys that differ (PROTOCOL §5), and a background pass
 * purges tombstones. Read {@link dev.stator.node.antientropy.AntiEntropy} first. Of clients' requests this package
 * knows only how long they take.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.antientropy;
