# Publishing a release pushes its container images to the repository's registry. They are the
# images that release.yml built, ran and attached to the draft.
name: image

on:
  release:
    types: [published]

permissions:
  contents: read
  packages: write

jobs:
  publish:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
      TAG: ${{ github.event.release.tag_name }}
    steps:
      - name: Download the images
        run: |
          gh release download "$TAG" --pattern '*.image.tar' --pattern SHA256SUMS
          sha256sum --check --ignore-missing SHA256SUMS

      # There is no `latest`, because a node upgrades its data when a newer image starts.
      - name: Push them under one tag
        run: |
          version=${TAG#v}
          image=ghcr.io/${GH_REPO,,}:$version
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          for arch in x86_64 aarch64; do
            docker load --input "greenroom-$version-$arch.image.tar"
            docker tag "greenroom:$version" "$image-$arch"
            docker push "$image-$arch"
          done
          docker buildx imagetools create --tag "$image" "$image-x86_64" "$image-aarch64"
