name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      # Reaps the node processes that the tests orphan.
      options: --init
    timeout-minutes: 300
    steps:
      # .ci/check-manual reads the last release's manual from the history.
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - name: Get etcd/raft's test data
        uses: actions/checkout@v5
        with:
          repository: etcd-io/raft
          ref: cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
          path: .build-etcd-raft
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # The tests of the manual's alerts need promtool. .ci/install leaves it out, because its package also starts a server.
      - run: apt-get update && apt-get install -y --no-install-recommends prometheus
      # Nothing is cached, so that this job also shows that a new machine builds everything.
      - run: FASTRAFT_ETCD_DATA="$PWD/.build-etcd-raft" .ci/full

  more-seeds:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
      - run: .ci/more-seeds

  swift-build:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      options: --init
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/install
      - run: .ci/check-swift-build --all

  debug-page:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      options: --init
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/install
      - run: Packaging/make-web --debug
      - run: Tools/test --filter WebScreenTests
      - run: FASTRAFT_PAGE=.build/web/fastraft.html node Web/tests/page.js --sample
      - run: node Web/tests/compare.js --sample .build/web/fastraft.wasm .build/debug/native-page

  # swift.org installs its newest release, whereas the other jobs keep to one version. This image is Ubuntu's, so .ci/run cannot run.
  newest-swift:
    runs-on: ubuntu-24.04
    container:
      image: swift:latest
      options: --init
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: apt-get update && apt-get install -y curl openssl tmux
      - run: swift --version
      - run: Tools/run run fast-commit
      - run: Tools/test
      - run: Tools/test --package-path RealNodes
      - run: Packaging/install --no-server --prefix "$RUNNER_TEMP/prefix"
      - run: '"$RUNNER_TEMP/prefix/bin/fastraft" run fast-commit'

  soak:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - run: .ci/soak
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: failing-schedules
          path: .build/soak
          include-hidden-files: true
