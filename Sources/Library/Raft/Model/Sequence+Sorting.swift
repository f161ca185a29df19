extension Sequence {
  /// `sorted(by:)` for short or rarely sorted lists. A build for size compiles it once, instead of a whole merge sort for each caller.
  @inline(never) @_semantics("optimize.sil.specialize.generic.size.never")
  package func ordered(by isBefore: (Element, Element) -> Bool) -> [Element] { sorted(by: isBefore) }
}
