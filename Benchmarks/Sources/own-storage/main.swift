/// Runs the core benchmark from a separate package, comparing a user-defined storage with `MemoryStorage`.
///
/// A text argument selects the cases whose names contain it, such as `"n=5 window=64 batch=1 bytes=16"`. By default all run. A numeric
/// argument scales the number of entries, as a percentage. A few percent is enough to count instructions with `valgrind --tool=callgrind`.
/// The argument `slow` measures clusters with a slow applier, disk or follower instead.
let arguments = CommandLine.arguments.dropFirst()
let scale = arguments.compactMap { Int($0) }.last ?? 100
let wanted = arguments.filter { Int($0) == nil }

if wanted == ["slow"] { try printLagTable(scale: scale) } else { print(CoreResult.heading) }
for cell in CoreCell.all where wanted.isEmpty || wanted.contains(where: cell.name.contains) {
  print(try cell.measure(scale: scale).line)
}
