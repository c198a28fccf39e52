# Points GitHub's client at the server that runs the job. By itself, it would send the token of an Enterprise server to github.com.
if [ -n "${GITHUB_SERVER_URL:-}" ]; then
    GH_HOST=${GITHUB_SERVER_URL#*://}
    export GH_HOST=${GH_HOST%%/*} GH_ENTERPRISE_TOKEN=${GH_TOKEN:-}
fi
