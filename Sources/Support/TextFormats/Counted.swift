/// Formats a count with a regular plural: `3 votes`, `1 vote`.
package func counted(_ count: Int, _ noun: String) -> String { counted(count, noun, noun + "s") }

/// Formats a count with an explicit plural: `3 indexes`, `1 index`.
package func counted(_ count: Int, _ one: String, _ many: String) -> String { count == 1 ? "1 \(one)" : "\(count) \(many)" }
