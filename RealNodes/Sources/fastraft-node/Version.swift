/// The release number. It is the same as that of `fastraft`, which this package cannot import.
let programVersion: String = "0.14.0"
