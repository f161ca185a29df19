/// An upper bound on terms and indexes that prevents overflow. No correct peer comes close to it.
package let numberMax: UInt64 = 1 << 62

/// An upper bound on tick counts that prevents overflow in timeout arithmetic.
let tickCountMax = Int.max / 4
