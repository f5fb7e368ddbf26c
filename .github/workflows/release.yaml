name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: write # creates the draft of the release

jobs:
  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    env:
      REGISTRY: ${{ vars.REGISTRY }} # without it, the images are only files of the release
    steps:
    - uses: actions/checkout@v7
      with:
        persist-credentials: false
    - name: Check that the tag names the version
      run: |
        version=$(sed -n 's|.*<revision>\(.*\)</revision>.*|\1|p' pom.xml)
        [ "$GITHUB_REF_NAME" = "v${version%-SNAPSHOT}" ] ||
          { echo "The tag is $GITHUB_REF_NAME, but pom.xml has the version $version." >&2; exit 1; }
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - name: Log in to the registry
      if: env.REGISTRY != ''
      env:
        REGISTRY_USER: ${{ secrets.REGISTRY_USER }}
        REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
      run: |
        GOBIN=$RUNNER_TEMP/bin go install github.com/google/go-containerregistry/cmd/crane@v0.21.6
        echo "$RUNNER_TEMP/bin" >> "$GITHUB_PATH"
        printf %s "$REGISTRY_PASSWORD" |
          "$RUNNER_TEMP/bin/crane" auth login "${REGISTRY%%/*}" --username "$REGISTRY_USER" --password-stdin
    - name: Build the files, and push the images
      run: ./release ${REGISTRY:+--registry "$REGISTRY"}
    - name: Make a draft of the release
      env:
        GH_TOKEN: ${{ github.token }}
      run: |
        gh release create "$GITHUB_REF_NAME" target/release/* --draft --verify-tag \
          --title "Stator ${GITHUB_REF_NAME#v}" --notes "The changes are in docs/reference/CHANGELOG.md."
