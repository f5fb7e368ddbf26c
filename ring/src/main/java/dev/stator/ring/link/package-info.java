/**
 * What nodes, operator and command tell each other about links between stores (PROTOCOL §6): the file {@link
 * dev.stator.ring.link.LinksDocument links.json}, and a node's {@link dev.stator.ring.link.LinkReport report} of a
 * link.
 *
 * <p>Only these records know the names of the fields. They convert to and from maps, lists and plain values, and know
 * no JSON library: each module brings its own. Releases read each other's fields, so a field is never renamed, and a
 * new one is optional.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.ring.link;
