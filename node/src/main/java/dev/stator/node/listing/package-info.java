/**
 * Lists keys in the order of the ring, by merging the pages of R owners of each partition. Read {@link
 * dev.stator.node.listing.Listing} first. This package repairs nothing that differs, and knows no HTTP.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.listing;
