/// No term or index of a correct peer comes near this; larger ones would overflow arithmetic.
package let numberMax: UInt64 = 1 << 62

/// The largest number of ticks that arithmetic on timeouts can take.
let tickCountMax = Int.max / 4
