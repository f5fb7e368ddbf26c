name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
  - cron: "17 1 * * *" # the long tests
  workflow_dispatch: # the long tests, on demand

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      PART: ""
    steps: &steps
    - uses: actions/checkout@v7
      with:
        fetch-depth: 0 # tests build earlier releases from the history
        persist-credentials: false
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
        cache: maven
    # Python, Go and Node.js run the examples.
    - uses: actions/setup-python@v7
      with:
        python-version-file: .python-version
    - uses: actions/setup-go@v7
      with:
        go-version: "1.27"
        cache: false
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - name: Choose a compiler of C23
      run: sudo update-alternatives --install /usr/bin/cc cc /usr/bin/gcc-14 100
    - uses: mamba-org/setup-micromamba@v3 # .ci/install gets SeaweedFS with it
      with:
        init-shell: none
        post-cleanup: none # root owns the files by then
    # Root installs programs, and mounts the small disks of the tests.
    - name: Run the tests
      run: |
        git config --global --add safe.directory "$PWD"
        sudo -E env "PATH=$PATH" "MAVEN_ARGS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/run ${PART:+long "$PART"}
    - uses: actions/upload-artifact@v7
      if: failure()
      with:
        name: reports-${{ env.PART || 'test' }}
        path: |
          target/ci*.log
          */target/*-reports

  long:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: [simulator, mutants, drains, model, model-more, releases, release-files, disks, load, available, nodes, sessions, soak, on-call, k8s-drills, k8s-platform, k8s-rolls, k8s-machines, k8s-scale]
    env:
      PART: ${{ matrix.part }}
    steps: *steps
