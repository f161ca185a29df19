# shellcheck shell=bash
# The scripts work with SwiftPM's default build system, whether that is the native one or Swift Build.

# products_of PACKAGE [OPTION OF swift build]...: prints the folder of a package's built programs.
products_of() { swift build --package-path "$@" --show-bin-path </dev/null; }

# is_from_swift_build FOLDER: whether a folder that products_of has printed is Swift Build's.
is_from_swift_build() { [[ $(dirname "$1") == */Products ]]; }
