name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  linux:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      # Reaps the node processes that the tests orphan.
      options: --init
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - name: Get etcd/raft's test data
        uses: actions/checkout@v5
        with:
          repository: etcd-io/raft
          ref: cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
          path: .build/etcd-raft
      - run: FASTRAFT_ETCD_DATA="$PWD/.build/etcd-raft" .ci/run
      - name: Lay out the website
        run: |
          mkdir .build/site
          cp .build/packages/fastraft.html .build/site/fastraft.html
          cp .build/packages/fastraft.html .build/site/index.html
      - uses: actions/upload-pages-artifact@v5
        with:
          path: .build/site
          retention-days: 30

  # Publishes the page that passed the tests. In the repository's settings, the source of Pages must be GitHub Actions.
  pages:
    if: github.event_name == 'push'
    needs: linux
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

  upgrades:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      options: --init
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/test-upgrades
      - run: .ci/test-chaos

  packages:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: apt-get update && apt-get install -y curl dpkg-dev libncurses-dev lintian
      - name: Build the node without TLS
        run: swift build --package-path RealNodes --disable-default-traits --product fastraft-node
      - run: Packaging/install --prefix "$RUNNER_TEMP/prefix"
      - run: Packaging/make-deb && lintian --fail-on error,warning .build/packages/fastraft_*.deb
      - name: Run a cluster from the Debian package
        run: |
          apt-get install -y ./.build/packages/fastraft_*.deb
          cd "$RUNNER_TEMP"
          fastraft serve --nodes 3 --no-screen &
          curl --fail --retry 20 --retry-delay 1 --retry-all-errors -X PUT --data hello 127.0.0.1:7101/keys/greeting
          test "$(curl --fail 127.0.0.1:7103/keys/greeting)" = hello
          kill $!

  macos:
    runs-on: macos-26
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - name: Get etcd/raft's test data
        uses: actions/checkout@v5
        with:
          repository: etcd-io/raft
          ref: cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
          path: .build/etcd-raft
      - run: brew install tmux
      - run: FASTRAFT_FULL=1 FASTRAFT_ETCD_DATA="$PWD/.build/etcd-raft" Tools/test
      - run: Tools/test --package-path RealNodes
      - run: Packaging/install --prefix "$RUNNER_TEMP/prefix"
