name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - name: The tag names the version, and no changeset is left
        run: |
          version=$(jq --raw-output .version apps/broker/package.json)
          if [ "${GITHUB_REF_NAME%+*}" != "v$version" ]; then
            echo "::error::the tag is $GITHUB_REF_NAME, but streambus has the version $version"
            exit 1
          fi
          if compgen -G '.changeset/*.md'; then
            echo "::error::run npm run changeset -- version first"
            exit 1
          fi

  test:
    needs: check
    uses: ./.github/workflows/ci.yml
    with:
      require-all-tests: true

  long:
    needs: check
    uses: ./.github/workflows/nightly.yml
    with:
      require-all-tests: true

  packages:
    needs: [test, long]
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - run: node scripts/prepare.mjs
      - name: Publish
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          registry=$(npm config get registry)
          if [ -n "$NPM_TOKEN" ]; then npm config set "${registry#https:}:_authToken" "$NPM_TOKEN"; fi
          publish=(npx --yes "$(jq --raw-output .packageManager package.json)" --recursive publish --no-git-checks --provenance)
          # pnpm would make a prerelease the latest version.
          mapfile -t prereleases < <(jq --raw-output 'select(.version | contains("-")).name' packages/*/package.json apps/broker/package.json)
          "${publish[@]}" "${prereleases[@]/#/--filter=!}"
          if [ "${#prereleases[@]}" -gt 0 ]; then "${publish[@]}" "${prereleases[@]/#/--filter=}" --tag next; fi

  image:
    needs: packages
    if: ${{ !contains(github.ref_name, '+') }}
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      # A version that was just published may not be served yet.
      - run: npm pack ./apps/broker --pack-destination deploy/container
      - uses: docker/setup-qemu-action@v4
      - uses: docker/setup-buildx-action@v4
      - name: Build and push
        env:
          TOKEN: ${{ github.token }}
        run: |
          version=${GITHUB_REF_NAME#v}
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          tags=(--tag "$image:$version")
          if [[ $version != *-* ]]; then tags+=(--tag "$image:latest"); fi
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker buildx build deploy/container --push --platform linux/amd64,linux/arm64 --provenance mode=max \
            --build-arg "PACKAGE=./streambus-$version.tgz" "${tags[@]}" \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
